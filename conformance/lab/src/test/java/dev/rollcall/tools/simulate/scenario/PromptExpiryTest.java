package dev.rollcall.tools.simulate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.runtime.Environments;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import dev.rollcall.tools.simulate.schedule.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Shows that the rule ExpiryIsPrompt can fail, and what it excuses. */
class PromptExpiryTest {
  /** Only the first lease wakes the timer, so only the member's thread notices the expiry of a later one. */
  private static final MemberBuild WAKES_TIMER_ONCE = Builds.withEnvironment(all -> {
    AtomicBoolean wasWoken = new AtomicBoolean();
    return Environments.withExecutors(all, own -> own.withWake(own.wake(), () -> {
      if (!wasWoken.getAndSet(true)) {
        own.wakeTimer().run();
      }
    }));
  });

  @Test
  void a_scenario_of_membership_finds_a_timer_that_misses_the_second_expiry() {
    GuaranteeScenario scenario =
        GuaranteeScenario.named("ExpiryIsPrompt").stream().filter(GuaranteeScenario::isOfMembership).findFirst()
            .orElseThrow();

    List<GuaranteeScenario.Outcome> runs = scenario.runVariants(WAKES_TIMER_ONCE, 1);

    assertThat(runs).as("the first variant has one expiry, and passes").hasSize(2);
    assertThat(runs.get(1).report("rollcall")).startsWith("ExpiryIsPrompt is violated")
        .containsSubsequence("NodePause n1", "the store stalls for n1", "n1 receives leaseLost ", " late", "timer");
  }

  @Test
  void the_rule_judges_a_schedule_without_applications() {
    Schedule schedule = new Schedule(1, 1, MembershipConfig.DEFAULT, false, Duration.ofSeconds(60),
        List.of(at(1, ScheduledAction.CUT_STORE, null), at(15, ScheduledAction.HEAL_STORE, null),
            at(20, ScheduledAction.SLOW_STORE, Duration.ofSeconds(30))));

    assertThat(new Simulation(schedule, MemberActions.STANDARD, false).run().broken()).doesNotContain("ExpiryIsPrompt");
    assertThat(new Simulation(schedule, WAKES_TIMER_ONCE, false).run().broken()).contains("ExpiryIsPrompt");
  }

  private static Entry at(int seconds, ScheduledAction action, Object argument) {
    return new Entry(Duration.ofSeconds(seconds), action, List.of(), argument);
  }

  @Test
  void a_blocked_callback_excuses_only_its_own_duration() {
    class Blocked extends Script {
      @Checks(Guarantee.EXPIRY_IS_PROMPT)
      @SuppressWarnings("UnusedMethod") // Scenarios are found by reflection.
      void expire() {
        ScriptedMember n1 = member();
        n1.block("primaryLost n1");
        n1.resign();
        await(n1.saw("primaryLost n1"));
        n1.cut();
        pass(LEASE.multipliedBy(2));
        n1.unblockAll();
        pass(SOON);
      }
    }
    GuaranteeScenario scenario = GuaranteeScenario.of(Blocked::new).get(0);
    MemberBuild dawdles = assembly -> Builds.withListener(real -> Builds.replacing(MembershipListener.class, real,
        "leaseLost", _ -> {
          assembly.platform().supervisor().scheduler().park(Duration.ofMillis(5).toNanos());
          real.leaseLost();
          return null;
        })).start(assembly);

    assertThat(scenario.run(MemberActions.STANDARD, 0).failure()).isEmpty();
    assertThat(scenario.run(dawdles, 0).failure().orElseThrow().details())
        .startsWith("ExpiryIsPrompt: n1 receives leaseLost 5 ms late");
  }
}
