package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.store.Store;
import dev.rollcall.testkit.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/**
 * Checks throughout a test that no two members are primary at once, and that the callbacks of a member never overlap.
 * Pass this object to {@link TestCluster} as the application, and close it before the cluster. It can also start
 * members from their builders, for cases that the test cluster does not support: members that have not joined, share a
 * node id, or use a {@link HookedLink} or another store.
 */
public final class MemberChecks implements TestCluster.Application, AutoCloseable {
  private final Map<ClusterMember, RecordingListener> listeners = new ConcurrentHashMap<>();
  /** The primaries that were seen, in order, without consecutive repeats. */
  private final List<Primary> primaries = new CopyOnWriteArrayList<>();
  private final ClaimSampler sampler = new ClaimSampler(listeners::keySet, this::claimed);

  private record Primary(String process, long term) {}

  private void claimed(String process, long term) {
    Primary primary = new Primary(process, term);
    if (primaries.isEmpty() || !primaries.getLast().equals(primary)) {
      primaries.add(primary);
    }
  }

  @Override
  public ClusterMember start(ClusterMember.Builder builder, Store store) {
    return start(builder);
  }

  /** Starts a member without joining it, and replaces its membership listener with a {@link RecordingListener}. */
  public ClusterMember start(ClusterMember.Builder builder) {
    return start(builder, new RecordingListener());
  }

  ClusterMember start(ClusterMember.Builder builder, RecordingListener listener) {
    ClusterMember member = builder.listener(listener).start();
    listeners.put(member, listener);
    return member;
  }

  /** Returns an application that starts a checked member with additional builder options. */
  public TestCluster.Application with(UnaryOperator<ClusterMember.Builder> options) {
    return (builder, store) -> start(options.apply(builder));
  }

  public RecordingListener listener(ClusterMember member) {
    return listeners.get(member);
  }

  /** Closes all members without leaving, and fails the test if a check was violated. */
  @Override
  public void close() {
    try (sampler) {
      listeners.keySet().forEach(member -> ((RunningMember) member).halt());
    }
    assertThat(primaries).as("the terms of %s", primaries).map(Primary::term).isSorted().doesNotHaveDuplicates();
    listeners.forEach((member, listener) -> assertThat(listener.hadOverlappingCallbacks())
        .as("callbacks of %s overlapped", member.node()).isFalse());
  }
}
