package dev.rollcall.tools.membership;

import static dev.rollcall.tools.mutants.MutantFactory.withoutInFlight;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.compare.Successors;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.CodeMutants;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.PrimaryResign;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.verify.Production;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the invariants are asserted between a commit and its reply, without any injected store failure. */
class InFlightTest {
  /** A new action whose author has forgotten {@code inFlight}. Its effect is right. */
  private static final class NaiveResign extends RequestedAction {
    NaiveResign() {
      super("PrimaryResign", "resign");
    }

    @Override
    protected ProcessState effect(Attempt attempt) {
      attempt.registry().vacate(attempt.self());
      return new PrimaryResign().inFlight(attempt.process());
    }
  }

  private static InvariantViolation firstViolation(SystemUnderTest.Factory factory, String system)
      throws IOException, InterruptedException {
    List<ReplaySuite.Failure> failures = CodeMutants.replay(factory, CommittedTraces.sourcesOf(system), 1);

    assertThat(failures).isNotEmpty();
    assertThat(failures.get(0).diverged().kind()).isEqualTo(ReplayResult.Kind.INVARIANT_VIOLATED);
    return failures.get(0).diverged().details().violations().get(0);
  }

  @Test
  void an_action_that_keeps_the_primary_role_until_the_reply_is_told_what_it_lacks() throws Exception {
    NaiveResign naive = GuardedAction.withGuards(new NaiveResign(), new PrimaryResign().guards());

    InvariantViolation violation = firstViolation(new MembershipFactory(Protocol.standard().with(naive)), "membership");

    assertThat(violation.name()).isEqualTo("PrimaryClaimIsCurrent");
    assertThat(violation.explanation()).contains("between the commit and its reply", "NaiveResign.inFlight()");
  }

  @ParameterizedTest
  @CsvSource({
      "membership, PrimaryStepDown.in-flight, PrimaryClaimIsCurrent",
      "membership, NodeLeaveComplete.in-flight, FailedMeansLeaseOver",
      "migration, HandOverActors.in-flight, RunsWherePlaced",
      "elections, DeactivateActor.leads-in-flight, RunsWherePlaced"})
  @Tag("slow")
  void a_mutant_that_gives_up_nothing_before_its_commit_is_killed(String system, String name, String invariant)
      throws Exception {
    Implementation.Mutant mutant = Production.systems().of(system).mutants().stream()
        .filter(each -> each.name().equals(name)).findFirst().orElseThrow();

    assertThat(firstViolation(mutant.variant().factory(), system).name()).isEqualTo(invariant);
  }

  @Test
  void a_step_to_another_state_is_not_blamed_for_its_state_in_flight_and_is_no_valid_choice() throws Exception {
    Trace trace = ItfReader.readAll(Path.of("../traces/PrimaryResignsAndSuccessorIsElected.itf.json"));
    Map<String, Value> n1 = Map.of("p", Value.of("n1"));
    try (var system =
        withoutInFlight(new MembershipFactory(), "PrimaryResign").start(trace.header(), trace.states().get(0))) {
      system.perform("NodeJoin", n1);

      var mismatch = new StepCheck(system).take("PrimaryResign", n1, system.project());

      assertThat(system.violatedInvariants()).isNotEmpty();
      assertThat(mismatch.orElseThrow().details().violations()).isEmpty();
      Transition allowed = new Transition(null, null, false, false);
      assertThat(new Successors(allowed, Map.of(system.project(), allowed)).choice(system, mismatch)).isEmpty();
    }
  }
}
