package dev.rollcall.tools.footprints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.explore.compare.LateResolutionCheck;
import dev.rollcall.conformance.explore.compare.StepClasses;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorAttempt;
import dev.rollcall.migration.DeactivateActor;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.Settlement;
import dev.rollcall.protocol.schema.Receipt;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.MembershipSystem;
import dev.rollcall.tools.migration.MigrationFactory;
import dev.rollcall.tools.mutants.ProductionMutants;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Classes of steps must pass no step that the check of every pair fails. */
@Tag("slow")
class SameVerdictsTest {
  private static final int STATES = 250;
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N3 = NodeId.of("n3");

  private final FaultCounts ofClasses = new FaultCounts();
  private final FaultCounts ofEveryPair = new FaultCounts();

  /** Returns the number of steps that fail. */
  private int compare(String model, MembershipFactory factory) {
    MembershipSystem system = SmallSearch.joined(model, factory);
    StepClasses classes = new StepClasses(system, system.footprints(), ofClasses, StepClasses.MAX_ENTRIES);
    LateResolutionCheck everyPair = new LateResolutionCheck(system, new StepCheck(system), ofEveryPair);
    int failed = 0;
    for (SmallSearch.Visited state : SmallSearch.first(STATES, system)) {
      BitSet passed = classes.resolveLate(state.snapshot(), state.enabled(), state.disabled());
      everyPair.begin(state.snapshot(), state.enabled(), state.disabled());
      for (int step = 0; step < state.enabled().size(); step++) {
        if (!passed.get(step)) {
          failed += everyPair.check(step).isPresent() ? 1 : 0;
        } else {
          assertThat(everyPair.check(step)).as("%s in %s", state.enabled().get(step), state.snapshot()).isEmpty();
        }
      }
    }
    return failed;
  }

  static Stream<Arguments> systems() {
    return Stream.of(Arguments.of("Full", new MembershipFactory()),
        Arguments.of("ActorsPair", new MigrationFactory()),
        Arguments.of("ElectionsQuick", new MigrationFactory(ActorActions.OF_ELECTIONS)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("systems")
  void classes_cover_all_pairs_of_the_implementation_and_run_few(String model, MembershipFactory factory) {
    assertThat(compare(model, factory)).isZero();
    assertThat(ofClasses.covered()).isEqualTo(ofEveryPair.total());
    assertThat(ofClasses.total()).isLessThan(ofEveryPair.total() / 5);
  }

  static Stream<Named<Protocol>> faultyResolutions() {
    Stream<Named<Predicate<Attempt>>> conditions = Stream.of(
        Named.of("a key", attempt -> attempt.registry().primary().holder().isEmpty()),
        Named.of("a range", attempt -> attempt.registry().suspicions().size() == 1),
        Named.of("another heartbeat", attempt -> !attempt.self().equals(N3)
            && attempt.registry().heartbeat(N3).filter(heartbeat -> heartbeat.counter() == 4).isPresent()),
        Named.of("a probe", attempt -> !attempt.self().equals(N1) && !attempt.context().reachability().reaches(N1)),
        Named.of("a key that is read rarely",
            attempt -> !attempt.process().lease().isLive(attempt.now()) && attempt.registry().viewNumber() == 4));
    return Stream.concat(conditions.flatMap(SameVerdictsTest::wrongOn),
        Stream.of(Named.of("another receipt", ProductionMutants.protocols().get("Settlement.latest"))));
  }

  private static Stream<Named<Protocol>> wrongOn(Named<Predicate<Attempt>> condition) {
    BiPredicate<Attempt, Receipt> isWrong = (attempt, receipt) -> condition.getPayload().test(attempt);
    return Stream.of(
        Named.of("wrongly applied on " + condition.getName(),
            Protocol.standard().with(new Settlement(Settlement.APPLIED.or(isWrong)))),
        Named.of("wrongly repeated on " + condition.getName(),
            Protocol.standard().with(new Settlement(Settlement.APPLIED.and(isWrong.negate())))));
  }

  @ParameterizedTest
  @MethodSource("faultyResolutions")
  void classes_miss_no_step_that_a_faulty_resolution_fails(Protocol faulty) {
    assertThat(compare("Full", new MembershipFactory(faulty))).isPositive();
  }

  /** Only the retry of an applied deactivation finds the actor vacant, so no step without a failure shows this bug. */
  @Test
  void classes_miss_no_step_that_a_faulty_retry_on_an_actor_fails() {
    DeactivateActor action = new DeactivateActor();
    List<Guard<? super ActorAttempt>> guards = new ArrayList<>(action.guards());
    guards.add(new Guard<ActorAttempt>("faulty", Refusal.NO_QUORUM,
        attempt -> !attempt.placement().isVacant() || attempt.registry().primary().holder().isPresent()));
    ActorActions faulty = ActorActions.STANDARD.with(GuardedAction.withGuards(action, guards));
    assertThat(compare("ActorsPair", new MigrationFactory(faulty))).isPositive();
  }
}
