package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static dev.rollcall.migration.ActorCluster.C;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.migration.StepGroup.Result;
import dev.rollcall.migration.StepGroup.Step;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.DelayedStore;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.ManualTimer;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that steps batched in one transaction are equivalent to the same steps run sequentially. */
class StepGroupTest {
  private static final Duration TRIP = Duration.ofMillis(2);
  private static final List<ActorId> NAMES = IntStream.range(0, 8).mapToObj(i -> ActorId.of("name" + i)).toList();

  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final ManualTimer timer = new ManualTimer();

  private Store remote(Store store) {
    return new DelayedStore(store, () -> new Latency(TRIP, Duration.ZERO), timer);
  }

  private static Step activate(SteppedHost host, ActorId actor) {
    return new Step(new ActivateActor(), Map.of(actor, host.id), 0);
  }

  private static List<Result> perform(SteppedHost host, List<Step> steps) {
    return StepGroup.perform(host.process.context, host.process.state, steps)
        .orElseGet(() -> StepGroup.halves(steps).stream().flatMap(half -> perform(host, half).stream()).toList());
  }

  private List<Step> activateAll() {
    return NAMES.stream().map(name -> activate(n1, name)).toList();
  }

  private static String kind(Result result) {
    return result.outcome() instanceof ActorOutcome.Refused refused ? refused.reason().name()
        : result.outcome().getClass().getSimpleName();
  }

  /** The batches come from two hosts, so a host's cached read version may predate the other host's latest writes. */
  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void random_actor_steps_give_the_same_results_in_one_transaction_as_in_separate_transactions(long seed) {
    String repeat = Seeds.announce("stepGroups", seed);
    Random random = new Random(seed);
    SteppedHost gone = cluster.member("gone");
    for (NodeContext context : List.of(gone.process.context, gone.process.context.forElections())) {
      NAMES.subList(0, 3).forEach(name -> gone.triesToActivate(name, context));
    }
    gone.leaves();
    Set<String> met = new HashSet<>();
    for (int run = 0; run < 40; run++) {
      MemoryStore together = new MemoryStore(cluster.contents(), () -> 0);
      MemoryStore apart = new MemoryStore(cluster.contents(), () -> 0);
      Map<SteppedHost, Store> clients = Map.of(n1, remote(together), n2, remote(together));
      boolean ofElections = run % 3 == 0;
      for (int round = 0; round < 8; round++) {
        SteppedHost host = random.nextBoolean() ? n1 : n2;
        NodeContext context = ofElections ? host.process.context.forElections() : host.process.context;
        Limits limits = Limits.NONE;
        if (random.nextBoolean()) {
          limits = new Limits(Map.of(n1.id, 1L + random.nextInt(3), n2.id, 1L + random.nextInt(3)));
          // Refresh the cached read version, because the commit would not detect an unseen activation. This matches
          // production, where a client has just read the loads for the placement strategy.
          StoreFixture.read(clients.get(host), StoreFixture.A);
        }
        List<Step> steps = new ArrayList<>();
        List<Result> expected = new ArrayList<>();
        for (int left = 1 + random.nextInt(12); left > 0; left--) {
          NodeId target = List.of(n1.id, n2.id, n1.id, n2.id, gone.id).get(random.nextInt(5));
          Step step = randomStep(random, context, apart.snapshot(), target, limits);
          steps.add(step);
          expected.add(new Result(alone(step, context.withStore(apart), host, met), null));
        }
        assertThat(StepGroup.perform(context.withStore(clients.get(host)), host.process.state, steps)).as(repeat)
            .hasValue(expected);
        assertThat(together.snapshot()).as(repeat).isEqualTo(apart.snapshot());
      }
    }
    assertThat(met).as(repeat).containsAll(Stream.of("ActivateActor", "TakeDueActor", "DeactivateActor", "PlaceActor",
        "ReleaseActor", "HandOverActors").flatMap(action -> Stream.of(action + "true", action + "false")).toList());
  }

  private static Step randomStep(
      Random random, NodeContext context, MemorySnapshot contents, NodeId target, Limits limits) {
    ActorId name = NAMES.get(random.nextInt(NAMES.size()));
    Map<ActorId, NodeId> here = Map.of(name, context.self());
    long epoch = new Placements(contents, context.keys()).placement(name).epoch() + (random.nextInt(8) == 0 ? 1 : 0);
    boolean ofElections = context.keys().actors().areOfElections();
    return switch (random.nextInt(ofElections ? 2 : 5)) {
      case 0 -> new Step(new ActivateActor(), here, 0, ofElections ? new TakeDueActor() : null, null);
      case 1 -> new Step(new DeactivateActor(), here, epoch);
      case 2 -> new Step(new ReleaseActor(), here, epoch);
      case 3 -> new Step(limits.on(new PlaceActor()), Map.of(name, target), 0);
      default -> new Step(limits.on(new HandOverActors()), Map.of(name, target), 0);
    };
  }

  /** Gives each action a transaction of its own, and records whether it was performed. */
  private static ActorOutcome alone(Step step, NodeContext context, SteppedHost host, Set<String> met) {
    ActorOutcome outcome = step.action().attempt(context, host.process.state, step.targets(), step.epoch());
    met.add(step.action().name() + (outcome instanceof ActorOutcome.Performed));
    return step.otherwise() != null && outcome.equals(new ActorOutcome.Refused(Refusal.PLACED_ELSEWHERE))
        ? alone(new Step(step.otherwise(), step.targets(), step.epoch()), context, host, met) : outcome;
  }

  @Test
  void a_batch_of_steps_takes_two_round_trips() {
    NodeContext context = n1.process.contextWith(remote(cluster.cluster.store));
    n1.triesToActivate(A, context);
    assertThat(timer.time(() -> assertThat(StepGroup.perform(context, n1.process.state, activateAll()).orElseThrow())
        .map(StepGroupTest::kind).containsOnly("Performed"))).isEqualTo(TRIP.multipliedBy(2));
  }

  @Test
  void a_conflict_on_one_actor_in_a_batch_does_not_fail_the_steps_for_the_other_actors() {
    ActorId contended = NAMES.get(5);
    List<Guard<? super ActorAttempt>> guards = new ArrayList<>(new ActivateActor().guards());
    guards.add(new Guard<>("overtaken", Refusal.PLACED_ELSEWHERE, attempt -> {
      n2.activates(contended);
      n2.deactivates(contended);
      return true;
    }));
    List<Step> steps = new ArrayList<>(activateAll());
    steps.set(5, new Step(GuardedAction.withGuards(new ActivateActor(), guards), Map.of(contended, n1.id), 0));

    failsOnly(contended, perform(n1, steps), Refusal.CONFLICT);
    cluster.assertConsistent();
  }

  @Test
  void one_damaged_placement_in_a_batch_does_not_fail_the_steps_for_the_other_actors() {
    ActorId damaged = NAMES.get(2);
    cluster.cluster.damages(cluster.keys().actors().placement(damaged));

    List<Result> results = perform(n1, activateAll());

    failsOnly(damaged, results, Refusal.STORE_UNAVAILABLE);
    assertThat(results.get(2).thrown()).isInstanceOf(DamagedValueException.class);
  }

  private void failsOnly(ActorId name, List<Result> results, Refusal reason) {
    assertThat(results).map(StepGroupTest::kind)
        .isEqualTo(NAMES.stream().map(each -> each.equals(name) ? reason.name() : "Performed").toList());
    assertThat(cluster.placements().placedAt(n1.actorHost(), null, 0))
        .isEqualTo(NAMES.stream().filter(each -> !each.equals(name)).toList());
  }

  /** The first step causes the refusal of the second step, but may not have committed. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void if_the_commit_outcome_of_a_batch_is_unknown_its_refused_steps_are_reported_as_conflicts(boolean isApplied) {
    n2.activates(B);
    List<Result> results = perform(n1.withFault(isApplied ? Fault.UNKNOWN_COMMITTED : Fault.UNKNOWN_NOT_COMMITTED),
        List.of(activate(n1, A), new Step(new PlaceActor(), Map.of(A, n2.id), 0), activate(n1, B)));

    assertThat(results).map(StepGroupTest::kind).containsExactly("OutcomeUnknown", "CONFLICT", "CONFLICT");
    assertThat(((ActorOutcome.OutcomeUnknown) results.get(0).outcome()).ifApplied().get(A).equals(cluster.placement(A)))
        .isEqualTo(isApplied);
  }

  @Test
  void an_outage_during_a_batch_applies_none_of_its_steps() {
    MemorySnapshot before = cluster.contents();
    assertThat(perform(n1.withFault(Fault.unavailableAt(15)), activateAll())).map(StepGroupTest::kind)
        .hasSameSizeAs(NAMES).containsOnly("STORE_UNAVAILABLE");
    assertThat(cluster.contents()).isSameAs(before);
  }

  @Test
  void with_a_journal_each_step_has_its_own_transaction_and_event() {
    ActorCluster journaled = new ActorCluster(Journal.keeping(Duration.ofDays(1)));
    SteppedHost host = journaled.member("n1");
    assertThat(StepGroup.capacity(n1.process.context)).isGreaterThan(1);
    assertThat(StepGroup.capacity(host.process.context)).isOne();

    perform(host, List.of(activate(host, C)));
    perform(host, List.of(new Step(new DeactivateActor(), Map.of(C, host.id), 1)));

    List<String> actions = new ArrayList<>();
    new JournalReader(journaled.cluster.store, journaled.keys())
        .read(Versionstamp.NONE, Long.MAX_VALUE, entry -> actions.add(entry.event().action()));
    assertThat(actions).containsExactly("NodeJoin", "ActivateActor", "DeactivateActor");
  }
}
