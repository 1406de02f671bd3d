package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.testkit.TestNode;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/** The manual's samples of elections under faults. {@link SamplesUnderFaultsTest} runs these methods. */
final class ElectionScenarios {
  private ElectionScenarios() {}

  static void a_periodic_job_continues_in_a_later_term(Scenario scenario) {
    TestNode leader = scenario.start();
    TestNode other = scenario.start();
    PatternExamples.everyMinute(leader.member(), fence -> scenario.write(leader.store(), fence));
    scenario.awaitHeldUp();
    PatternExamples.everyMinute(other.member(), fence -> scenario.write(other.store(), fence));

    scenario.assertFailover(leader);
    assertThat(scenario.writes()).as("one report in each term").extracting(Scenario.Write::token)
        .doesNotHaveDuplicates();
  }

  static void an_explicit_campaign_ends_with_a_resignation_even_if_its_write_fails(Scenario scenario) {
    TestNode leader = scenario.start();
    TestNode other = scenario.start();
    Store slow = new ForwardingStore(leader.store()) {
      @Override
      protected void beforeBegin() {
        scenario.holdUpFirst();
      }
    };
    Future<?> first = scenario.repeatUntil(scenario::isHeldUp, () -> ElectionExamples.leadOnce(leader.member(), slow));
    scenario.awaitHeldUp();
    AtomicLong written = new AtomicLong();
    Future<?> second = scenario.repeatUntil(() -> written.get() > 0, () -> {
      ElectionExamples.leadOnce(other.member(), other.store());
      written.set(lastReport(scenario));
    });

    scenario.inject(leader);
    if (scenario.fault.isOutage()) {
      scenario.resume(); // The same member may be elected again, and then leads until its call ends.
    }
    scenario.await("a later leader has written", second::isDone); // Even a leave waits only for jobs and listeners.
    scenario.heal();
    scenario.resume();
    scenario.await("the first call has ended", first::isDone);

    assertThat(lastReport(scenario)).as("the term of the last report").isEqualTo(written.get());
    scenario.cluster.awaitSettled(); // A member that is still a candidate would now be the leader, with no work.
    scenario.await("nobody leads", () -> other.member().election("reports").leader().join().isEmpty());
  }

  private static long lastReport(Scenario scenario) {
    Bytes report = scenario.cluster.store().call(transaction -> transaction.get(Bytes.utf8("last-report")));
    return report == null ? 0 : Long.parseLong(report.toUtf8().replace("by leader ", ""));
  }
}
