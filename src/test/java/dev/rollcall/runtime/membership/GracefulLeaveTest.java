package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a graceful leave raises no false alarm, and does not slow down with the lease. */
class GracefulLeaveTest {
  private static final ActorId A = ActorId.of("a");
  private static final Duration TICK = Duration.ofMillis(10);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  /** The faults of the next transactions on {@link #scripted}. */
  private final Queue<Fault> faults = new ArrayDeque<>();
  private final ScriptedStore scripted =
      new ScriptedStore(store, _ -> faults.isEmpty() ? Fault.NONE : faults.remove());
  private final RecordingLogger log = new RecordingLogger();

  @Test
  void no_health_issue_is_reported_while_the_steps_of_a_leave_are_in_flight() {
    ManualMember n1 = new ManualMember("n1", link);
    ManualMember.join(n1);
    List<NodeState> states = new ArrayList<>();
    List<Complaint> issues = new ArrayList<>();
    link.onCall(call -> {
      states.add(n1.driver().state());
      issues.addAll(n1.driver().health().complaints());
    });

    n1.advanceUntilDone(n1.driver().leave());

    assertThat(states).contains(NodeState.ACTIVE, NodeState.LEAVING);
    assertThat(issues).isEmpty();
  }

  @Test
  void a_lease_that_expires_while_the_outcome_of_a_leave_is_unknown_is_reported() {
    ManualMember n1 = new ManualMember("n1", link);
    ManualMember.join(n1);
    link.tells(outcome -> {
      link.cut();
      return CommitOutcome.Unknown.INSTANCE;
    });

    n1.driver().leave();
    n1.advance(TICK);
    assertThat(n1.driver().health().complaints()).map(Complaint::code).contains(Code.STEP_UNSETTLED)
        .doesNotContain(Code.LEASE_OVER);

    n1.advance(ManualMember.CONFIG.leaseDuration());
    assertThat(n1.listener().events()).contains("leaseLost");
    assertThat(n1.complainsOf(Code.LEASE_OVER)).isTrue();
  }

  @Test
  void a_heartbeat_with_an_unknown_outcome_during_the_handover_logs_no_error() {
    ManualMember n1 = new ManualMember("n1", store);
    ManualMember n2 = new ManualMember("n2", scripted, log, all -> all);
    ManualMember.join(n1, n2);
    n2.driver().actors().activate(A).join();
    n2.listener().onEvent(event -> {
      if (event.startsWith("deactivated")) {
        n2.pauseFor(ManualMember.SETTINGS.heartbeatInterval());
        faults.add(Fault.UNKNOWN_COMMITTED);
      }
    });

    ManualMember.timeUntil(n2.driver().leave()::isDone, TICK, n2, n1);

    assertThat(n2.recordedMetrics()).anyMatch(line -> line.startsWith("SendHeartbeat unknown"));
    assertThat(n2.driver().state()).isEqualTo(NodeState.LEFT);
    assertThat(log.lines()).noneMatch(line -> line.startsWith("ERROR"));
  }

  /** The primary waits one slot for its successor, and after a conflict one more for each of the two members. */
  @ParameterizedTest
  @CsvSource({"1, false, 600", "1, true, 1800", "60, false, 1000", "60, true, 3000"})
  void each_slot_that_a_leave_waits_takes_at_most_a_second(int leaseMinutes, boolean conflicts, long millis) {
    MembershipConfig config = TestMembers.leaseOfMinutes(leaseMinutes);
    ManualMember n1 = new ManualMember("n1", scripted, config);
    ManualMember.join(n1, new ManualMember("n2", store, config));

    CompletableFuture<Void> left = n1.driver().leave();
    n1.advance(TICK);
    assertThat(n1.driver().state()).isEqualTo(NodeState.LEAVING);
    if (conflicts) {
      faults.addAll(List.of(Fault.CONFLICT, Fault.CONFLICT)); // The last step follows another commit.
    }

    n1.advance(Duration.ofMillis(millis).minus(TICK.multipliedBy(2)));
    assertThat(left).isNotDone();
    n1.advance(TICK.multipliedBy(2));
    assertThat(left).isCompleted();
  }

  @Test
  void a_leave_waits_for_a_worker_whose_start_was_decided_just_before_it() {
    List<String> events = new ArrayList<>();
    AtomicReference<Runnable> onCount = new AtomicReference<>(() -> {});
    MemberMetrics metrics = new MemberMetrics() {
      @Override
      public void event(String name) {
        if (name.equals("activated")) {
          onCount.getAndSet(() -> {}).run();
        }
      }
    };
    ManualMember n1 = new ManualMember("n1", store, log, all -> Environments.withFactory(
        Environments.withCode(all, code -> code.withMetrics(metrics)), (actor, fence) -> {
          events.add("open");
          return () -> events.add("close");
        }, Runnable::run, Runnable::run));
    ManualMember.join(n1);
    onCount.set(() -> {
      events.add("leave()");
      n1.driver().leave().thenRun(() -> events.add("left"));
      n1.advance(Duration.ofMillis(50));
    });

    n1.driver().actors().activate(A);
    n1.advance(ManualMember.SETTINGS.pollInterval());

    assertThat(events).containsExactly("leave()", "open", "close", "left");
  }
}
