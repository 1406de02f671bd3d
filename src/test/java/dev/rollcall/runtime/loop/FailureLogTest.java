package dev.rollcall.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeState;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests that a repeated failure does not flood the log. */
class FailureLogTest {
  private final RecordingLogger logger = new RecordingLogger();
  private long nowNanos = Long.MAX_VALUE - 1;
  private final FailureLog log = new FailureLog(logger, "cluster=orders node=n1", Runnable::run, () -> nowNanos);

  private static IllegalStateException thrownHere() {
    return new IllegalStateException("at " + System.nanoTime());
  }

  @Test
  void a_repeated_failure_is_logged_once_per_interval_with_the_number_of_suppressed_repeats() {
    for (int i = 0; i < 100; i++) {
      log.error("run failed", "; will retry", thrownHere());
    }
    assertThat(logger.lines()).containsExactly("ERROR run failed cluster=orders node=n1; will retry");
    nowNanos += FailureLog.PAUSE.toNanos();
    log.error("run failed", "; will retry", thrownHere());
    log.error("run failed", "; will retry", thrownHere());
    assertThat(logger.lines()).hasSize(2)
        .endsWith(
            "ERROR run failed cluster=orders node=n1; will retry; happened 99 more times since the last such line");
  }

  @Test
  void a_failure_of_a_different_kind_is_logged_immediately_despite_the_rate_limit() {
    log.warn("listener failed", " event=left", thrownHere());
    log.warn("listener failed", " event=left", new IllegalStateException("from another line"));
    log.warn("listener failed", " event=left", new AssertionError("of another class"));
    log.warn("metrics failed", "", thrownHere());
    assertThat(logger.lines()).containsExactly("WARN listener failed cluster=orders node=n1 event=left",
        "WARN listener failed cluster=orders node=n1 event=left",
        "WARN listener failed cluster=orders node=n1 event=left", "WARN metrics failed cluster=orders node=n1");
  }

  @Test
  void a_limited_number_of_subjects_is_logged_once_each_per_interval() {
    for (int interval = 1; interval <= 2; interval++) {
      for (int i = 0; i < 100; i++) {
        String actor = "shard" + i / 2;
        log.warn("worker failed", actor, " actor=" + actor + " interval=" + interval, thrownHere());
      }
      assertThat(logger.lines()).hasSize(interval * FailureLog.MAX_SUBJECTS).doesNotHaveDuplicates();
      nowNanos += FailureLog.PAUSE.toNanos();
    }
  }

  @Test
  void a_member_that_waits_only_for_a_wake_up_never_reports_a_pause() {
    ManualMember n1 = new ManualMember("n1", new MemoryStore());
    assertThat(n1.driver().run()).isEqualTo(Deadline.NEVER);
    n1.pauseFor(Duration.ofNanos(Deadline.NEVER - 1));
    n1.driver().run();
    assertThat(n1.recordedMetrics()).noneMatch(line -> line.startsWith("paused"));
  }

  @Test
  void a_process_pause_is_reported_only_once_even_if_every_event_loop_iteration_throws() {
    ManualMember n1 = new ManualMember("n1", new MemoryStore());
    AtomicBoolean fails = new AtomicBoolean();
    NodeContext base = n1.context();
    InstantSource wallClock = () -> {
      if (fails.get()) {
        throw thrownHere();
      }
      return base.wallClock().instant();
    };
    MemberDriver driver = new MemberDriver(new NodeContext(base.self(), base.address(), base.keys(), base.store(),
        base.clock(), wallClock, base.reachability(), base.config(), base.tokens(), base.journal()),
        Protocol.standard(), ActorActions.STANDARD, ManualMember.SETTINGS, n1.environment());
    driver.join();
    while (driver.state() != NodeState.ACTIVE) {
      driver.run();
    }
    // Request a join. Each loop iteration then reads the faulty clock outside any task, so the whole iteration throws.
    driver.join();
    fails.set(true);
    for (int i = 0; i < 10; i++) {
      n1.pauseFor(ManualMember.SETTINGS.pollInterval().multipliedBy(2));
      assertThatThrownBy(driver::run).isInstanceOf(IllegalStateException.class);
    }
    assertThat(n1.recordedMetrics()).filteredOn(line -> line.startsWith("paused")).hasSize(1);
  }
}
