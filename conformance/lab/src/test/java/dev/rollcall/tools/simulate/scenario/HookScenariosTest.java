package dev.rollcall.tools.simulate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.runtime.Environments;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.scenario.Hook.Failure;
import dev.rollcall.tools.simulate.scenario.Hook.Kind;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Shows that the cases of hooks are complete, and that they can fail. The stage "members" runs them all. */
class HookScenariosTest {
  private static final GuaranteeScenario SCENARIO = GuaranteeScenario.of(HookScenarios::new).get(0);

  private static ScenarioFailure failureOf(MemberBuild build, Kind kind, String method, Failure failure) {
    int seed = Hook.cases().indexOf(new Hook.Case(new Hook(kind, method), failure));
    assertThat(SCENARIO.run(MemberActions.STANDARD, seed).failure()).isEmpty();
    return SCENARIO.run(build, seed).failure().orElseThrow();
  }

  @Test
  void each_option_that_takes_code_has_cases_or_a_reason() {
    List<String> withCases = List.of("listener", "drain", "metrics", "executor");
    List<String> ofActors = List.of("actorFactory", "actorExecutor", "placement", "requiredActors", "workers");
    // The member needs their answers, so it cannot continue as if a failed call had succeeded.
    List<String> inputs = List.of("probes", "clock", "wallClock");

    assertThat(Stream.of(ClusterMember.Builder.class.getMethods())
        .filter(option -> Stream.of(option.getParameterTypes()).anyMatch(Class::isInterface)).map(Method::getName))
        .hasSameElementsAs(Stream.of(withCases, ofActors, inputs).flatMap(List::stream).toList());
    assertThat(GuaranteeScenario.named(SCENARIO.name())).singleElement().matches(GuaranteeScenario::isOfMembership);
  }

  @Test
  void a_leave_that_overlooks_the_failure_of_its_drain_is_reported() {
    MemberBuild awaitsSuccess = Builds.withEnvironment(all -> Environments.withCode(all, code -> code.withDrain(() -> {
      CompletableFuture<Void> succeeded = new CompletableFuture<>();
      code.drain().get().thenRun(() -> succeeded.complete(null));
      return succeeded;
    })));

    ScenarioFailure failure = failureOf(awaitsSuccess, Kind.DRAIN, "get", Failure.FUTURE_FAILS);

    assertThat(failure.subject()).isEqualTo("drain hook returns a future that fails");
    assertThat(failure.details()).startsWith("\"n2 takes NodeLeaveComplete\" has not occurred. It occurs at 4.");
  }

  @Test
  void a_listener_that_hangs_on_the_thread_of_the_member_is_reported() {
    MemberBuild invokesInline = assembly -> Builds.withEnvironment(all -> Environments.withExecutors(all,
        own -> own.withCallbackExecutor(task -> {
          if (!assembly.platform().loop().request(task)) {
            own.callbackExecutor().execute(task);
          }
        }))).start(assembly);

    ScenarioFailure failure = failureOf(invokesInline, Kind.LISTENER, "primaryLost", Failure.HANGS);

    assertThat(failure.subject()).isEqualTo("primaryLost of the listener hangs");
    assertThat(failure.details()).containsPattern("\"n2 takes \\w+\" ");
  }

  @Test
  void a_hook_that_is_no_longer_invoked_fails_its_case() {
    MemberBuild skipsDrain = Builds.withEnvironment(
        all -> Environments.withCode(all, code -> code.withDrain(() -> CompletableFuture.completedFuture(null))));

    assertThat(failureOf(skipsDrain, Kind.DRAIN, "get", Failure.THROWS).subject())
        .endsWith("for \"drain hook is invoked\"");
  }
}
