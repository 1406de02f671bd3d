package dev.rollcall.metrics;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberMetrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the timers, counters and gauges of one member to Micrometer. Thread-safe.
 *
 * <pre>{@code
 * MembershipMeters meters = new MembershipMeters();
 * ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store).metrics(meters).start();
 * meters.bindTo(registry);
 * }</pre>
 *
 * <p>The meters can be bound to any number of registries, before or after the member starts. Each registry counts from
 * the time it was bound. All meters have the tags {@code cluster} and {@code node};
 * {@code docs/deploying.md} lists the meters. When the member is closed, its gauges are removed, its
 * counters remain, and another member may reuse this object.
 *
 * <p>If a process starts a new member for the same node before it closes the old one, the new member needs its own
 * instance. The gauges then show the most recently started member that is still open.
 *
 * <p>The tags {@code state} and {@code code} are in lower case. {@link MemberMetrics} describes the values of
 * {@code action}, {@code result} and {@code event}. Actors and elections count only under a valid lease. Only the first
 * 100 elections that a member has led get a gauge of their own.
 */
@SuppressWarnings("exports") // A caller that has a MeterRegistry already reads Micrometer's module.
public final class MembershipMeters implements MemberMetrics, MeterBinder {
  private final Set<MeterRegistry> registries = ConcurrentHashMap.newKeySet();
  private @Nullable ClusterMember member;
  private volatile Tags tags = Tags.empty();

  /** Creates the meters for one member. Pass them to {@link ClusterMember.Builder#metrics}. */
  public MembershipMeters() {}

  @Override
  public synchronized void bindTo(MeterRegistry registry) {
    if (registries.add(registry) && member != null) {
      show(registry, member);
    }
  }

  private void show(MeterRegistry registry, ClusterMember shown) {
    MemberGauges.show(registry, tags, shown);
    // Register the counters at zero, or an alert on their increase would miss the first failure.
    failedStarts(registry).increment(0);
    failedJobs(registry).increment(0);
  }

  /** @throws IllegalStateException if another member uses these meters and is not closed */
  @Override
  public synchronized void started(ClusterMember started) {
    if (member != null) {
      throw new IllegalStateException("these meters belong to " + member.node() + " in " + member.cluster()
          + "; give " + started.node() + " in " + started.cluster() + " its own MembershipMeters");
    }
    member = started;
    tags = Tags.of("cluster", started.cluster(), "node", started.node().toString());
    registries.forEach(registry -> show(registry, started));
  }

  @Override
  public synchronized void closed() {
    ClusterMember closed = member;
    if (closed != null) {
      registries.forEach(registry -> MemberGauges.hide(registry, tags, closed));
      member = null;
    }
  }

  @Override
  public void step(String action, String result, Duration took) {
    registries.forEach(registry -> Timer.builder("rollcall.steps")
        .description("Attempted protocol steps")
        .tags(tags).tags("action", action, "result", result).register(registry).record(took));
  }

  @Override
  public void event(String name) {
    registries.forEach(registry -> Counter.builder("rollcall.events")
        .description("Events that were passed to the listener")
        .tags(tags).tags("event", name).register(registry).increment());
  }

  @Override
  public void moved(String action, int actors) {
    registries.forEach(registry -> moves(registry, action).increment(actors));
  }

  @Override
  public void startFailed(ActorId actor) {
    registries.forEach(registry -> failedStarts(registry).increment());
  }

  @Override
  public void jobFailed(String election) {
    registries.forEach(registry -> failedJobs(registry).increment());
  }

  private Counter moves(MeterRegistry registry, String action) {
    return Counter.builder("rollcall.actors.moved").description("Actors that this member moved to another host")
        .tags(tags).tags("action", action).register(registry);
  }

  private Counter failedStarts(MeterRegistry registry) {
    return Counter.builder("rollcall.actors.start.failures").description("Failed starts and failed workers")
        .tags(tags).register(registry);
  }

  private Counter failedJobs(MeterRegistry registry) {
    return Counter.builder("rollcall.elections.job.failures")
        .description("Terms given up because a job or service threw")
        .tags(tags).register(registry);
  }

  @Override
  public void elected(String election) {
    registries.forEach(registry -> MemberGauges.showElection(registry, tags, election));
  }

  @Override
  public void lockRequested(String lock, String result, Duration waited) {
    registries.forEach(registry -> Timer.builder("rollcall.locks.wait").description("Time spent waiting for locks")
        .tags(tags).tags("result", result).register(registry).record(waited));
  }

  @Override
  public void lockReleased(String lock, Duration held) {
    registries.forEach(registry -> Timer.builder("rollcall.locks.hold")
        .description("Time from acquiring a lock to closing it").tags(tags).register(registry).record(held));
  }

  @Override
  public void paused(Duration late) {
    registries.forEach(registry -> Timer.builder("rollcall.pauses")
        .description("How late the member ran after a pause of its process or machine")
        .tags(tags).register(registry).record(late));
  }
}
