package dev.rollcall.tools.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import dev.rollcall.migration.ActivateActor;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.DeactivateActor;
import dev.rollcall.migration.ForgetActors;
import dev.rollcall.migration.HandOverActors;
import dev.rollcall.migration.HostedActors;
import dev.rollcall.migration.MigrateActors;
import dev.rollcall.migration.PlaceActor;
import dev.rollcall.migration.ReleaseActor;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.ScriptedStore;
import dev.rollcall.tools.membership.MembershipSystem;
import dev.rollcall.tools.membership.ProcessDriver;
import dev.rollcall.tools.membership.Recent;
import dev.rollcall.tools.membership.SimulatedCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Actors on the production protocol, under the names of ActorMigration; or elections, of Elections. Not thread-safe. */
final class MigrationSystem extends MembershipSystem {
  private final ProcessDriver driver;
  private final ActorConstants constants;
  private final Set<String> ofActors;
  private final boolean ofElections;
  private final Parameter<Map<ActorId, NodeId>> moves;
  private final SimulatedHosts hosts;
  private final Recent<MemorySnapshot, StoredActors> stored;
  private final ActorProjection projection;
  private final Map<Bytes, Boolean> isOfActors = new HashMap<>();

  /** How a process takes an action on one actor, and remembers what it runs. */
  private interface Hosting<A> {
    ActorOutcome take(HostedActors hosted, A action, NodeContext context, ProcessState process, ActorId actor);
  }

  /** How a process takes an action on several actors that it does not run. */
  private interface Batch<A, T> {
    ActorOutcome take(A action, NodeContext context, ProcessState process, T actors);
  }

  /** All that can change. */
  private record Snapshot(Object membership, List<SimulatedHosts.Running> running) {}

  /** @param actions {@link ActorActions#STANDARD} or, for Elections, {@link ActorActions#OF_ELECTIONS} */
  MigrationSystem(ProcessDriver driver, Protocol protocol, ActorActions actions, ActorConstants constants) {
    super(driver, protocol);
    this.driver = driver;
    this.constants = constants;
    this.ofActors = actions.all().stream().map(ActorAction::name).collect(Collectors.toSet());
    this.ofElections = ofActors.contains("TakeDueActor");
    this.hosts = new SimulatedHosts(cluster(), ofElections);
    this.stored = new Recent<>(contents -> StoredActors.read(cluster(), keys(), constants));
    this.projection = new ActorProjection(cluster(), constants, hosts);
    this.moves = new Parameter<>("moves", "batches", constants.batches(cluster().nodes()));
    actions.all().forEach(this::declare);
    constraint("ActorBounds", this::areActorsBounded);
    constraint("ForgottenFirst", this::isForgottenFirst);
  }

  /** Declares an action with its kind of parameter, and the way in which a process takes it. */
  private void declare(ActorAction declared) {
    if (declared instanceof ActivateActor activation) {
      declareHosting(activation, constants.actors(), HostedActors::activate);
    } else if (declared instanceof TakeDueActor take) {
      ActivateActor activate = new ActivateActor();
      declareHosting(take, constants.actors(), HostedActors::take,
          (hosted, action, context, process,
              election) -> new Placements(cluster().stored(), keys()).placement(election).isAt(hosted.host())
                  ? hosted.activate(activate, context, process, election)
                  : hosted.take(action, context, process, election));
    } else if (declared instanceof DeactivateActor deactivate) {
      declareHosting(deactivate, constants.actors(), givingUp(HostedActors::deactivate));
    } else if (declared instanceof ReleaseActor release) {
      declareHosting(release, constants.releasable(), givingUp(HostedActors::release));
    } else if (declared instanceof PlaceActor place) {
      action(place.name(), processes(), Parameter.of("a", "actors", constants.actors(), ActorId::value),
          Parameter.of("t", "nodes", cluster().nodes(), NodeId::value),
          (p, actor) -> constants.releasable().contains(actor), target -> (p, actor) -> take(
              place, p, (context, process) -> place.perform(context, process, actor, target), this::isApplied));
    } else if (declared instanceof HandOverActors handOver) {
      action(handOver.name(), processes(), moves, (p, batch) -> constants.releasable().containsAll(batch.keySet()),
          (p, batch) -> hosts.change(p, hosted -> take(handOver, p,
              (context, process) -> giveUp(
                  hosted, batch.keySet(), context, watched -> hosted.handOver(handOver, watched, process, batch)),
              this::isApplied)));
    } else if (declared instanceof MigrateActors migrate) {
      declareBatch(migrate, moves, MigrateActors::perform);
    } else {
      declareBatch((ForgetActors) declared, new Parameter<>("gone", "sets", constants.forgettableBatches()),
          ForgetActors::perform);
    }
  }

  private static <A> Hosting<A> givingUp(Hosting<A> step) {
    return (hosted, action, context, process, actor) -> giveUp(
        hosted, Set.of(actor), context, watched -> step.take(hosted, action, watched, process, actor));
  }

  /**
   * Takes a step that gives up actors. In the specification it is atomic. In production another process may run the
   * actors as soon as the transaction commits, so they must have stopped before it begins.
   */
  private static ActorOutcome giveUp(
      HostedActors hosted, Set<ActorId> actors, NodeContext context, Function<NodeContext, ActorOutcome> step) {
    Store watched = new ScriptedStore(context.store(), transaction -> {
      requireNone(actors, actor -> hosted.epoch(actor) > 0, "still runs when the transaction that gives it up begins");
      return Fault.NONE;
    });
    ActorOutcome outcome = step.apply(new NodeContext(context.self(), context.address(), context.tags(),
        context.hosting(), context.keys(), watched, context.clock(), context.wallClock(), context.reachability(),
        context.config(), context.tokens(), context.journal()));
    if (outcome instanceof ActorOutcome.Performed) {
      requireNone(actors, hosted::isBeingGivenUp, "was given up, but its former host still waits for that");
    }
    return outcome;
  }

  private static void requireNone(Set<ActorId> actors, Predicate<ActorId> isWrong, String what) {
    for (ActorId actor : actors) {
      if (isWrong.test(actor)) {
        throw new IllegalStateException(actor + " " + what);
      }
    }
  }

  private Keys keys() {
    return ofElections ? cluster().keys().elections() : cluster().keys();
  }

  /** @param inModel the actors for which the next-state relation has the action */
  private <A extends ActorAction> void declareHosting(A action, Collection<ActorId> inModel, Hosting<A> step) {
    declareHosting(action, inModel, step, step);
  }

  /** @param again the step after an unknown outcome */
  private <A extends ActorAction> void declareHosting(
      A action, Collection<ActorId> inModel, Hosting<A> step, Hosting<A> again) {
    Parameter<ActorId> actors = Parameter.of("a", "actors", constants.actors(), ActorId::value);
    action(action.name(), processes(), actors, (p, actor) -> inModel.contains(actor),
        (p, actor) -> hosts.change(p, hosted -> take(action, p,
            (context, process) -> step.take(hosted, action, context, process, actor),
            (context, process) -> again.take(hosted, action, context, process, actor), unknown -> false)));
  }

  private <A extends ActorAction, T> void declareBatch(A action, Parameter<T> batches, Batch<A, T> step) {
    action(action.name(), processes(), batches, (p, batch) -> true,
        (p, batch) -> take(
            action, p, (context, process) -> step.take(action, context, process, batch), this::isApplied));
  }

  private StepResult take(ActorAction action, int process, BiFunction<NodeContext, ProcessState, ActorOutcome> step,
      Predicate<ActorOutcome.OutcomeUnknown> isApplied) {
    return take(action, process, step, step, isApplied);
  }

  /**
   * @param again taken after an unknown outcome
   * @param isApplied whether a step of unknown outcome took effect, so that nothing is taken again
   */
  private StepResult take(ActorAction action, int process, BiFunction<NodeContext, ProcessState, ActorOutcome> step,
      BiFunction<NodeContext, ProcessState, ActorOutcome> again, Predicate<ActorOutcome.OutcomeUnknown> isApplied) {
    ActorOutcome outcome = driver.act(action, process, (surroundings, state) -> {
      NodeContext context = ofElections ? surroundings.forElections() : surroundings;
      ActorOutcome first = step.apply(context, state);
      if (first instanceof ActorOutcome.OutcomeUnknown) {
        driver.letOthersAct(state.incarnation());
      }
      return driver.settled(action, process, first, ActorOutcome.OutcomeUnknown.class,
          unknown -> isApplied.test(unknown)
              ? new ActorOutcome.Performed(unknown.ifApplied()) : again.apply(context, state));
    });
    return outcome instanceof ActorOutcome.Refused refused
        ? driver.refused(action, process, refused.reason()) : StepResult.performed();
  }

  /** Returns whether all actors have the placement of the step, or had it: a later one has a later epoch. */
  private boolean isApplied(ActorOutcome.OutcomeUnknown unknown) {
    Placements placements = new Placements(cluster().stored(), keys());
    return unknown.ifApplied().entrySet().stream().allMatch(expected -> {
      PlacementRecord now = placements.placement(expected.getKey());
      return now.equals(expected.getValue())
          || !expected.getValue().isVacant() && now.epoch() > expected.getValue().epoch();
    });
  }

  private StoredActors stored() {
    return stored.of(cluster().stored());
  }

  SimulatedCluster cluster() {
    return driver.cluster();
  }

  SimulatedHosts hosts() {
    return hosts;
  }

  /** Takes a step, also one that meets a fault, and does what the drivers of the actors do with it. */
  @Override
  public StepResult perform(String action, Map<String, Value> params) {
    int leaver = action.equals("NodeLeave") ? cluster().processNames().indexOf(String.valueOf(params.get("p"))) : -1;
    StepResult result = leaver < 0
        ? super.perform(action, params) : hosts.leaving(leaver, () -> super.perform(action, params));
    if (leaver >= 0) {
      driver.addExtraStep(() -> params.get("p") + " stops its actors first, and resumes them if it may not leave");
    }
    List<SimulatedHosts.Running> hosted = hosts.snapshot();
    hosts.forget();
    if (hosts.snapshot() != hosted) {
      driver.addExtraStep(() -> "a process drops the actors of an ended incarnation, or elections of an expired lease");
    }
    return result;
  }

  /**
   * A process that has stopped an actor does not know whether the store knows. If its node is failed meanwhile, the actor
   * stays stopped in any case. In the spec it stays hosted, by a process without a lease. Nor does a process lead an
   * election that another takes before it knows that it was elected. In the spec it believes so for a while.
   */
  @Override
  public boolean mayHappenMeanwhile(ActionInstance step, ActionInstance unsettled) {
    boolean fails = step.action().equals("MarkNodeFailed") && isAbout(step, unsettled);
    boolean takes = step.action().equals("TakeDueActor");
    return super.mayHappenMeanwhile(step, unsettled)
        && !((fails || takes) && ofActors.contains(unsettled.action()));
  }

  @Override
  public VariableMap project() {
    return projection.now(super.project(), stored());
  }

  @Override
  public List<InvariantViolation> violatedInvariants() {
    List<InvariantViolation> violated = new ArrayList<>(super.violatedInvariants());
    violated.addAll(ActorInvariants.violatedBy(cluster(), keys(), constants, stored(), hosts));
    return violated;
  }

  @Override
  protected Object memoryOf(int process) {
    return List.of(super.memoryOf(process), hosts.snapshot().get(process));
  }

  @Override
  protected boolean writesUnder(Keys keys) {
    return keys.actors().areOfElections() == ofElections;
  }

  @Override
  public boolean isOwn(String action) {
    return ofActors.contains(action);
  }

  /** The models of the membership show what its actions do to its own variables. */
  @Override
  public Set<String> storedVariables(String action) {
    Set<String> variables = new TreeSet<>(ActorProjection.STORED);
    variables.addAll(isOwn(action) ? super.storedVariables(action) : Set.of());
    return variables;
  }

  @Override
  public Set<String> properties() {
    Set<String> properties = new TreeSet<>(super.properties());
    properties.addAll(ActorInvariants.NAMES);
    return properties;
  }

  private boolean areActorsBounded() {
    return satisfies("Bounds")
        && constants.actors().stream().allMatch(actor -> stored().placement(actor).epoch() <= constants.maxEpoch());
  }

  private boolean isForgottenFirst() {
    return stored().epochFloor() == 1 || stored().epochFloor() == 0 && cluster().registry().records().size() <= 1
        && constants.actors().stream().filter(actor -> stored().placement(actor).epoch() > 0).count() <= 1;
  }

  @Override
  public Object snapshot() {
    return new Snapshot(super.snapshot(), hosts.snapshot());
  }

  @Override
  public void restore(Object snapshot) {
    Snapshot earlier = (Snapshot) snapshot;
    super.restore(earlier.membership());
    hosts.restore(earlier.running());
  }

  @Override
  public Object hiddenState() {
    return List.of(super.hiddenState(), projection.hidden(stored()));
  }

  @Override
  protected boolean isShown(Bytes key) {
    return isOfActors.computeIfAbsent(key, StoredActors::isOfActors);
  }
}
