package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.FUTURES_TELL_THE_TRUTH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Election;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests for how long an eviction excuses a member that refuses a campaign. */
class EvictionChecksTest {
  @Test
  void a_join_before_the_member_has_noticed_its_eviction_does_not_oblige_it_to_stay() {
    class EarlyJoin extends ClusterScript {
      @Checks(FUTURES_TELL_THE_TRUTH)
      @SuppressWarnings("UnusedMethod") // Scenarios are found by reflection.
      void campaign() {
        member().take(WorkKind.LEADER, "x");
        ScriptedMember n2 = member();

        n2.evict();
        await(n2.join().succeeds().and(not(n2.saw("evicted"))));
        await(n2.campaign("x").fails(IllegalStateException.class), LEASE);
      }
    }

    GuaranteeScenario.Outcome outcome = GuaranteeScenario.of(EarlyJoin::new).get(0).run(MemberActions.STANDARD, 0);

    assertThat(outcome.failure()).isEmpty();
  }

  @Test
  void a_member_that_has_rejoined_after_its_eviction_may_not_refuse_a_campaign() {
    class Rejoin extends ClusterScript {
      @Checks(FUTURES_TELL_THE_TRUTH)
      @SuppressWarnings("UnusedMethod") // Scenarios are found by reflection.
      void campaign() {
        member();
        ScriptedMember n2 = member();
        n2.evict();
        await(n2.saw("evicted"), LEASE);
        either(() -> {}, () -> await(not(n2.isInView())));

        await(joined(n2).campaign("x").isDone());
      }
    }
    MemberBuild refusing = Builds.answering("election",
        real -> arguments -> Builds.replacing(Election.class, real.api().election((String) arguments[0]), "campaign",
            _ -> CompletableFuture.failedFuture(new IllegalStateException())));
    GuaranteeScenario scenario = GuaranteeScenario.of(Rejoin::new).get(0);

    assertThat(scenario.runVariants(MemberActions.STANDARD, 1)).hasSize(2)
        .allSatisfy(outcome -> assertThat(outcome.failure()).isEmpty())
        .allSatisfy(outcome -> assertThat(scenario.run(refusing, outcome.seed()).report("rollcall"))
            .startsWith("FuturesTellTheTruth is violated").contains("although the member stays"));
  }
}
