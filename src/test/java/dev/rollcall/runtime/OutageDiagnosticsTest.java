package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.NodeState;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests what a member's health and log say during an outage, in virtual time. */
class OutageDiagnosticsTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final Duration STEP = Duration.ofMillis(50);
  private static final String LOCKED = "Database is locked";
  private static final String TIMED_OUT = "Operation timed out";
  private static final ActorId SHARD = ActorId.of("shard");
  private static final ActorId AUDIT = ActorId.of("audit");

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final RecordingLogger log = new RecordingLogger();
  private final ManualMember n1 = new ManualMember("n1", link, log, all -> all);
  private int failedCalls;

  /** Like {@code FdbStore}, throws for all causes in one place, and names the call in the message. */
  private void fails(String cause, Predicate<HookedLink.Call> calls) {
    link.onCall(call -> {
      if (!call.name().equals("close") && calls.test(call)) {
        throw new StoreUnavailableException("call " + ++failedCalls + ": " + cause, new RuntimeException(cause));
      }
    });
  }

  private void fails(String cause) {
    fails(cause, call -> true);
  }

  private String storeIssue() {
    return n1.driver().health().complaints().stream().filter(each -> each.code() == Code.STORE_UNREACHABLE)
        .map(Complaint::text).findAny().orElse("");
  }

  private void assertNamesTheLockUntilItEnds() {
    for (int i = 0; i < 10; i++) {
      n1.advance(LEASE.dividedBy(2));
      assertThat(storeIssue()).startsWith("the store is unavailable: ").endsWith(LOCKED);
    }
    assertThat(log.warnings("store unavailable")).singleElement().asString().contains("node=n1").endsWith(LOCKED);
    link.onCall(call -> {});
    n1.advance(LEASE.multipliedBy(2));
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void a_member_reports_the_reason_that_the_store_gives() {
    ManualMember.join(n1);
    fails(LOCKED);
    assertNamesTheLockUntilItEnds();
  }

  @Test
  void a_joining_member_reports_the_reason_that_the_store_gives() {
    fails(LOCKED);
    n1.driver().join();
    assertNamesTheLockUntilItEnds();
  }

  @Test
  void a_member_reports_the_reason_while_the_outcome_of_a_commit_is_unknown() {
    ManualMember.join(n1);
    link.tells(outcome -> {
      if (outcome.equals(CommitOutcome.Committed.READ_ONLY)) {
        return outcome;
      }
      link.tells(next -> next);
      fails(LOCKED);
      return CommitOutcome.Unknown.INSTANCE;
    });
    ManualMember.timeUntil(() -> n1.complainsOf(Code.STEP_UNSETTLED), STEP, n1);
    n1.advance(LEASE);
    assertThat(n1.complainsOf(Code.STEP_UNSETTLED)).isTrue();
    assertNamesTheLockUntilItEnds();
  }

  @Test
  void the_heartbeat_after_a_failed_read_reports_the_reason_at_once() {
    ManualMember.join(n1);
    boolean[] hasCommitted = {false};
    link.tells(outcome -> {
      hasCommitted[0] = true;
      return outcome;
    });
    // The poll that follows a heartbeat is the first call to fail.
    fails(LOCKED, call -> hasCommitted[0]);
    ManualMember.timeUntil(() -> failedCalls > 0, Duration.ofMillis(1), n1);
    n1.advance(Duration.ofMillis(5));
    assertThat(storeIssue()).endsWith(LOCKED);
  }

  @Test
  void each_cause_of_an_outage_is_logged_once() {
    ManualMember.join(n1);
    for (String cause : List.of(TIMED_OUT, LOCKED, TIMED_OUT, LOCKED)) {
      fails(cause);
      n1.advance(LEASE);
      assertThat(storeIssue()).endsWith(cause);
    }
    assertThat(log.warnings("store unavailable")).satisfiesExactly(
        first -> assertThat(first).endsWith(TIMED_OUT), second -> assertThat(second).endsWith(LOCKED));
  }

  /** Returns a member that requires two actors which {@code host} runs. Its requests queue in {@code workers}. */
  private ManualMember requirer(ManualMember host, List<Runnable> workers) {
    List<ActorId> required = List.of(AUDIT, SHARD);
    ManualMember member = new ManualMember("n2", link, log,
        all -> Environments.withActors(Environments.withWorkers(all, workers::add), required, Optional.empty()));
    ManualMember.join(host);
    required.forEach(actor -> host.advanceUntilDone(host.driver().actors().activate(actor)));
    member.driver().join();
    return member;
  }

  /** Runs both members, and returns whether the second one ever reported required actors without a host. */
  private boolean reportsUnplaced(ManualMember host, ManualMember member, List<Runnable> workers, boolean isOutage) {
    boolean reported = false;
    for (int i = 0; i < LEASE.multipliedBy(3).dividedBy(STEP); i++) {
      ManualMember.advanceInSteps(STEP, STEP, host, member);
      fails(LOCKED, call -> isOutage);
      while (!workers.isEmpty()) {
        workers.remove(0).run();
      }
      link.onCall(call -> {});
      reported |= member.complainsOf(Code.ACTORS_NOT_PLACED);
    }
    return reported;
  }

  @Test
  void a_failed_recheck_of_a_placed_actor_is_neither_a_health_issue_nor_logged() {
    List<Runnable> workers = new ArrayList<>();
    ManualMember host = new ManualMember("host", store);
    ManualMember member = requirer(host, workers);
    assertThat(reportsUnplaced(host, member, workers, false)).isFalse();

    // One actor without a host makes the member recheck both with requests.
    host.advanceUntilDone(host.driver().actors().deactivate(AUDIT));
    assertThat(reportsUnplaced(host, member, workers, true)).isFalse();
    assertThat(failedCalls).isPositive();
    assertThat(log.warnings("request given up")).isEmpty();

    host.advanceUntilDone(host.driver().actors().deactivate(SHARD));
    assertThat(reportsUnplaced(host, member, workers, false)).isFalse();
    assertThat(host.driver().actors().count() + member.driver().actors().count()).isEqualTo(2);
  }

  @Test
  void a_failed_recheck_after_a_rejoin_is_not_a_health_issue() {
    List<Runnable> workers = new ArrayList<>();
    ManualMember host = new ManualMember("host", store);
    ManualMember member = requirer(host, workers);
    assertThat(reportsUnplaced(host, member, workers, false)).isFalse();
    long incarnation = member.driver().process().incarnation();
    member.pauseFor(LEASE.multipliedBy(4));
    host.advance(LEASE.multipliedBy(4));

    assertThat(reportsUnplaced(host, member, workers, true)).isFalse();
    assertThat(member.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(member.driver().process().incarnation()).isGreaterThan(incarnation);
    assertThat(failedCalls).isPositive();
  }

  @Test
  void a_failed_request_of_the_application_is_still_logged() {
    ManualMember.join(n1);
    fails(LOCKED);
    assertThat(n1.driver().actors().place(SHARD)).isCompletedExceptionally();
    assertThat(log.warnings("request given up")).hasSize(1);
  }
}
