package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/** A process of a {@link SteppedCluster}, with methods that perform an action and assert its outcome. */
public final class TestProcess {
  public final NodeId id;
  public final NodeContext context;
  public ProcessState state = ProcessState.NEW;

  private final SteppedCluster cluster;
  private Fault nextFault = Fault.NONE;
  private Runnable beforeNextCommit = () -> {};

  public TestProcess(SteppedCluster cluster, NodeId id, MembershipConfig config) {
    this.cluster = cluster;
    this.id = id;
    HookedLink link = new HookedLink(new ScriptedStore(cluster.store, transaction -> takeFault()));
    link.onCall(this::beforeCall);
    this.context = newContext(link, config, () -> new UUID(0, ++cluster.tokens));
  }

  TestProcess(SteppedCluster cluster, NodeId id, Store store) {
    this.cluster = cluster;
    this.id = id;
    this.context = newContext(store, cluster.config, UUID::randomUUID);
  }

  private NodeContext newContext(Store store, MembershipConfig config, Supplier<UUID> tokens) {
    return new NodeContext(id, "address-of-" + id, cluster.keys, store, () -> cluster.nanos, cluster::wallTime,
        peer -> cluster.reaches(id, peer), config, tokens, cluster.journal);
  }

  /** Returns this process's context with a different store. */
  public NodeContext contextWith(Store other) {
    return new NodeContext(id, context.address(), context.tags(), context.keys(), other, context.clock(),
        context.wallClock(),
        context.reachability(), context.config(), context.tokens(), context.journal());
  }

  private Fault takeFault() {
    Fault fault = nextFault;
    nextFault = Fault.NONE;
    return fault;
  }

  /** Injects a fault into this process's next transaction. */
  public TestProcess withFault(Fault fault) {
    nextFault = fault;
    return this;
  }

  /** Runs the event between the reads and the commit of this process's next transaction. */
  public TestProcess during(Runnable event) {
    beforeNextCommit = event;
    return this;
  }

  private void beforeCall(HookedLink.Call call) {
    if (call.name().equals("tryCommit") || call.name().equals("commit")) {
      Runnable event = beforeNextCommit;
      beforeNextCommit = () -> {};
      event.run();
    }
  }

  public StepOutcome tries(ProtocolAction action) {
    return tries(action, null);
  }

  public StepOutcome tries(ProtocolAction action, TestProcess target) {
    StepOutcome outcome = action.perform(context, state, target == null ? null : target.id);
    state = outcome.process();
    return outcome;
  }

  public void does(ProtocolAction action) {
    does(action, null);
  }

  public void does(ProtocolAction action, TestProcess target) {
    StepOutcome outcome = tries(action, target);
    assertThat(outcome).as("%s by %s", action.name(), id).isInstanceOf(StepOutcome.Performed.class);
  }

  public void isRefused(ProtocolAction action, Refusal reason) {
    isRefused(action, null, reason);
  }

  public void isRefused(ProtocolAction action, TestProcess target, Refusal reason) {
    ProcessState before = state;
    MemorySnapshot contents = cluster.contents();
    assertThat(tries(action, target)).as("%s by %s", action.name(), id)
        .isEqualTo(new StepOutcome.Refused(reason, before));
    assertThat(cluster.contents()).as("the store after a refused %s", action.name()).isEqualTo(contents);
  }

  /** Attempts the action and asserts that it conflicts. */
  public void conflicts(ProtocolAction action, TestProcess target) {
    ProcessState before = state;
    assertThat(tries(action, target)).as("%s by %s", action.name(), id)
        .isEqualTo(new StepOutcome.Refused(Refusal.CONFLICT, before));
  }

  public void polls() {
    state = new Observer().poll(context, state);
  }

  public boolean seesSilent(TestProcess other) {
    return cluster.registry().heartbeat(other.id)
        .map(heartbeat -> state.history().isSilent(other.id, heartbeat)).orElse(false);
  }

  /** Returns whether this process is monitoring the other's current heartbeat. */
  public boolean watches(TestProcess other) {
    return watched().contains(other.id);
  }

  /** Returns the nodes whose current heartbeat this process has seen. */
  public Set<NodeId> watched() {
    Set<NodeId> watched = new TreeSet<>();
    cluster.registry().heartbeats().forEach((node, heartbeat) -> {
      if (state.history().watchedNanos(node, heartbeat) >= 0) {
        watched.add(node);
      }
    });
    return watched;
  }

  public boolean hasLiveLease() {
    return state.lease().isLive(cluster.reading());
  }

  public boolean isPrimary() {
    return state.isPrimary(cluster.reading());
  }

  public NodeState recordState() {
    return cluster.state(this);
  }
}
