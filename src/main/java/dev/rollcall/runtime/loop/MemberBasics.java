package dev.rollcall.runtime.loop;

import dev.rollcall.ActorId;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;

/** The identity, settings, clock, log and metrics that all components of a member share. Thread-safe. */
public class MemberBasics {
  public final NodeId self;
  public final MembershipConfig config;
  public final MemberSettings settings;
  public final MemberClock clock;
  public final Logger log;
  public final FailureLog failures;
  public final MemberMetrics metrics;
  public final Diagnostics diagnostics;
  public final Supervisor supervisor;
  /** Wakes the member's event loop, so that its tasks run soon. */
  public final Runnable wake;
  private final String logId;
  private final boolean hasMetrics;

  public MemberBasics(NodeContext node, MemberSettings settings, MemberMetrics metrics, DoubleSupplier random,
      Runnable wake, Supervisor supervisor, Logger log) {
    this.self = node.self();
    this.config = node.config();
    this.settings = settings;
    this.clock = new MemberClock(node.clock(), Backoff.longestFor(config.leaseDuration()), random);
    this.log = log;
    this.logId = logId(node.keys(), self);
    this.diagnostics = supervisor.diagnostics;
    this.failures = new FailureLog(log, logId, diagnostics);
    this.metrics = new GuardedMetrics(metrics, failures, supervisor);
    this.hasMetrics = metrics != MemberMetrics.NONE;
    this.supervisor = supervisor;
    this.wake = wake;
  }

  protected MemberBasics(MemberBasics other) {
    this.self = other.self;
    this.config = other.config;
    this.settings = other.settings;
    this.clock = other.clock;
    this.log = other.log;
    this.logId = other.logId;
    this.diagnostics = other.diagnostics;
    this.failures = other.failures;
    this.metrics = other.metrics;
    this.hasMetrics = other.hasMetrics;
    this.supervisor = other.supervisor;
    this.wake = other.wake;
  }

  /** Returns the cluster name and node id, as they appear after the event name in each of the member's log lines. */
  public final String logId() {
    return logId;
  }

  /** Counts a callback without waiting for the metrics. */
  public final void countEvent(String name) {
    if (hasMetrics) {
      diagnostics.countEvent(name, () -> metrics.event(name));
    }
  }

  public static String logId(Keys keys, NodeId node) {
    return "cluster=" + keys.cluster() + " node=" + node;
  }

  /**
   * Catches exceptions from the application's metrics callbacks, so that the member always records the result of a
   * protocol step.
   */
  record GuardedMetrics(MemberMetrics metrics, FailureLog failures, Supervisor supervisor) implements MemberMetrics {
    @Override
    public void step(String action, String result, Duration took) {
      guarded(() -> metrics.step(action, result, took));
    }

    @Override
    public void event(String name) {
      guarded(() -> metrics.event(name));
    }

    @Override
    public void moved(String action, int actors) {
      guarded(() -> metrics.moved(action, actors));
    }

    @Override
    public void startFailed(ActorId actor) {
      guarded(() -> metrics.startFailed(actor));
    }

    @Override
    public void elected(String election) {
      guarded(() -> metrics.elected(election));
    }

    @Override
    public void jobFailed(String election) {
      guarded(() -> metrics.jobFailed(election));
    }

    @Override
    public void lockRequested(String lock, String result, Duration waited) {
      guarded(() -> metrics.lockRequested(lock, result, waited));
    }

    @Override
    public void lockReleased(String lock, Duration held) {
      guarded(() -> metrics.lockReleased(lock, held));
    }

    @Override
    public void paused(Duration late) {
      guarded(() -> metrics.paused(late));
    }

    @Override
    public void closed() {
      guarded(metrics::closed);
    }

    /** Does not change the interrupt flag, because this may run on an application thread or in a leader's job. */
    private void guarded(Runnable call) {
      try {
        call.run();
      } catch (Throwable e) {
        supervisor.report(e);
        failures.warn("metrics failed", "", e);
      }
    }
  }
}
