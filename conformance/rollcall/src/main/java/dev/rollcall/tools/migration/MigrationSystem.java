package dev.rollcall.tools.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.OtherPaths;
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
import dev.rollcall.migration.MigrateActors;
import dev.rollcall.migration.PlaceActor;
import dev.rollcall.migration.ReleaseActor;
import dev.rollcall.migration.StepGroup;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.Entry.Txn;
import dev.rollcall.runtime.ownership.OwnershipAction;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.faults.GroupCheck;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.RecentCache;
import dev.rollcall.tools.harness.SimulatedCluster;
import dev.rollcall.tools.membership.MembershipSystem;
import dev.rollcall.tools.migration.DelayedTransactions.ActionCall;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Maps ActorMigration, or Elections, to the implementation's actions on actors. Not thread-safe. */
final class MigrationSystem extends MembershipSystem {
  private final ProcessDriver driver;
  private final ActorConstants constants;
  private final ActorActions actions;
  private final Set<String> actorActions;
  private final boolean ofElections;
  private final Parameter<Map<ActorId, NodeId>> moves;
  private final SimulatedHosts hosts;
  private final DelayedTransactions delayed;
  private final RecentCache<MemorySnapshot, StoredActors> stored;
  private final ActorProjection projection;
  private final Map<Bytes, Boolean> isOfActors = new HashMap<>();
  /** What the processes believed they owned until the store replied to the last step. */
  private List<SimulatedHosts.Claims> claimsInFlight = List.of();

  /** Performs an action by which a process acquires an actor. */
  private interface Acquisition {
    ActorOutcome take(NodeContext context, ProcessState process, ActorId actor);
  }

  /** Performs an action by which a process gives up an actor that it holds in the given epoch. */
  private interface Release {
    ActorOutcome take(NodeContext context, ProcessState process, ActorId actor, long epoch);
  }

  /** Performs an action on a batch of actors that the process does not run itself. */
  private interface Batch<A, T> {
    ActorOutcome take(A action, NodeContext context, ProcessState process, T actors);
  }

  private record Snapshot(Object membership, List<SimulatedHosts.Claims> claims) {}

  /** @param actions {@link ActorActions#STANDARD} or, for Elections, {@link ActorActions#OF_ELECTIONS} */
  MigrationSystem(ProcessDriver driver, Protocol protocol, ActorActions actions, ActorConstants constants) {
    super(driver, protocol);
    this.driver = driver;
    this.constants = constants;
    this.actions = actions;
    this.actorActions = actions.all().stream().map(ActorAction::name).collect(Collectors.toSet());
    this.ofElections = actorActions.contains("TakeDueActor");
    this.hosts = new SimulatedHosts(cluster(), ofElections);
    this.delayed = new DelayedTransactions(driver, hosts);
    this.stored = new RecentCache<>(contents -> StoredActors.read(cluster(), keys(), constants));
    this.projection = new ActorProjection(cluster(), constants, hosts);
    this.moves = new Parameter<>("moves", "batches", constants.batches(cluster().nodes()));
    actions.all().forEach(action -> declare(driver.latestRefusal().observing(action)));
    constraint("ActorBounds", this::areActorsBounded);
    constraint("ForgottenFirst", this::isForgottenFirst);
  }

  /** Declares an action's parameters and how a process performs it. */
  private void declare(ActorAction declared) {
    switch (declared) {
      case ActivateActor activation -> declareAcquisition(activation, activation::perform, activation::perform);
      case TakeDueActor take -> {
        ActivateActor activate = new ActivateActor();
        declareAcquisition(take, take::perform, (context, process, election) -> {
          boolean isTaken = placements().placement(election).isAt(new ActorHost(context.self(), process.incarnation()));
          return isTaken ? activate.perform(context, process, election) : take.perform(context, process, election);
        });
      }
      case DeactivateActor deactivate ->
          declareRelease(deactivate, constants.actors(), Txn.VACATE, deactivate::perform);
      case ReleaseActor release -> declareRelease(release, constants.releasable(), Txn.ABANDON, release::perform);
      case PlaceActor place ->
          action(place.name(), processes(), actors(), Parameter.of("t", "nodes", cluster().nodes(), NodeId::value),
              (p, actor) -> constants.releasable().contains(actor), target -> (p, actor) -> {
                ActionCall step = (context, process, epoch) -> place.perform(context, process, actor, target);
                return isDelayedWrite(place, p, actor, false, step)
                    ? StepResult.performed() : result(place, p, take(place, p, 0, step, step, this::isApplied));
              });
      case HandOverActors handOver ->
          action(handOver.name(), processes(), moves, (p, batch) -> constants.releasable().containsAll(batch.keySet()),
              (p, batch) -> giveUp(handOver, p, batch.keySet(), Txn.MOVE,
                  (context, process, epoch) -> handOver.perform(context, process, batch)));
      case MigrateActors migrate -> declareBatch(migrate, moves, MigrateActors::perform);
      default ->
          declareBatch((ForgetActors) declared, new Parameter<>("gone", "sets", constants.forgettableBatches()),
              ForgetActors::perform);
    }
  }

  private Keys keys() {
    return ofElections ? cluster().keys().elections() : cluster().keys();
  }

  private Parameter<ActorId> actors() {
    return Parameter.of("a", "actors", constants.actors(), ActorId::value);
  }

  /**
   * Declares an action by which a process acquires an actor.
   *
   * @param retry the call to make if the first attempt has an unknown commit outcome
   */
  private void declareAcquisition(ActorAction action, Acquisition first, Acquisition retry) {
    action(action.name(), processes(), actors(), (p, actor) -> true, (p, actor) -> {
      ActionCall step = (context, process, epoch) -> first.take(context, process, actor);
      if (isDelayedWrite(action, p, actor, false, step)) {
        return StepResult.performed();
      }
      ActorOutcome outcome =
          take(action, p, 0, step, (context, process, epoch) -> retry.take(context, process, actor), unknown -> false);
      if (outcome instanceof ActorOutcome.Performed performed) {
        hosts.acquired(p, actor, performed.epoch(actor));
      }
      return result(action, p, outcome);
    });
  }

  /**
   * Declares an action that releases an actor.
   *
   * @param inModel the actors that the action ranges over in the specification
   */
  private void declareRelease(ActorAction action, Collection<ActorId> inModel, Txn txn, Release step) {
    action(action.name(), processes(), actors(), (p, actor) -> inModel.contains(actor),
        (p, actor) -> giveUp(action, p, Set.of(actor), txn,
            (context, process, epoch) -> step.take(context, process, actor, epoch)));
  }

  private <A extends ActorAction, T> void declareBatch(A action, Parameter<T> batches, Batch<A, T> batchStep) {
    action(action.name(), processes(), batches, (p, batch) -> true, (p, batch) -> {
      ActionCall step = (context, process, epoch) -> batchStep.take(action, context, process, batch);
      return result(action, p, take(action, p, 0, step, step, this::isApplied));
    });
  }

  /** Stops the actors and releases them in the store. If the release is refused, the stop is not recorded. */
  private StepResult giveUp(ActorAction action, int process, Set<ActorId> actors, Txn txn, ActionCall step) {
    ActorId first = actors.iterator().next();
    if (isDelayedWrite(action, process, first, txn != Txn.MOVE, step)) {
      return StepResult.performed();
    }
    Map<ActorId, Entry> stopped = new HashMap<>();
    actors.forEach(actor -> stopped.put(actor, hosts.stopped(process, actor, txn)));
    ActionCall retry = (context, state, epoch) -> {
      ActorOutcome retried = step.with(context, state, epoch);
      // If the retry is refused for this reason, the first attempt committed and another process has since placed the
      // actor.
      if (retried.equals(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE))) {
        stopped.forEach((actor, entry) -> hosts.settled(process, actor, entry, OwnershipAction.DENIED));
      }
      return retried;
    };
    ActorOutcome outcome = take(action, process, stopped.get(first).held(), step, retry,
        unknown -> txn == Txn.MOVE && isApplied(unknown));
    if (outcome instanceof ActorOutcome.Performed) {
      if (hasInFlight(action)) {
        stopped.forEach((actor, entry) -> hosts.releasing(process, actor, entry));
        claimsInFlight = hosts.snapshot();
      }
      stopped.forEach((actor, entry) -> hosts.settled(process, actor, entry, OwnershipAction.RELEASED));
    }
    return result(action, process, outcome);
  }

  /**
   * Returns whether the action wrote to the store with a stale epoch or incarnation. If so, callers report the step as
   * performed, so that the write shows up as a divergence from the specification.
   */
  private boolean isDelayedWrite(ActorAction action, int process, ActorId actor, boolean namesEpoch, ActionCall step) {
    // An injected fault would hit a delayed transaction instead of the step under test.
    if (driver.isUnderFault()) {
      return false;
    }
    StoredActors now = stored();
    ActionCall scoped = (context, state, epoch) -> step.with(scoped(context), state, epoch);
    return (namesEpoch && delayed.writesWithStaleEpoch(action, process, actor, now, scoped))
        || delayed.writesWithStaleIncarnation(action, process, actor, now, scoped);
  }

  private NodeContext scoped(NodeContext context) {
    return ofElections ? context.forElections() : context;
  }

  /**
   * Runs a step, and resolves its outcome if that is unknown.
   *
   * @param retry the retry after an unknown commit outcome
   * @param isApplied tests whether the first attempt was committed, in which case there is no retry
   */
  private ActorOutcome take(ActorAction action, int process, long epoch, ActionCall step, ActionCall retry,
      Predicate<ActorOutcome.OutcomeUnknown> isApplied) {
    return driver.act(action, process, (nodeContext, state) -> {
      NodeContext context = scoped(nodeContext);
      ActorOutcome first = step.with(context, state, epoch);
      if (first instanceof ActorOutcome.OutcomeUnknown) {
        driver.runConcurrentSteps(process, state.incarnation());
      }
      return driver.settled(action, process, first, ActorOutcome.OutcomeUnknown.class,
          unknown -> {
            ActorOutcome next = isApplied.test(unknown)
                ? new ActorOutcome.Performed(unknown.ifApplied()) : retry.with(context, state, epoch);
            // As in the runtime, a retry that fails says nothing about the first attempt.
            return next instanceof ActorOutcome.Refused refused
                && (refused.reason() == Refusal.CONFLICT || refused.reason() == Refusal.STORE_UNAVAILABLE)
                    ? unknown : next;
          });
    });
  }

  private StepResult result(ActorAction action, int process, ActorOutcome outcome) {
    if (outcome instanceof ActorOutcome.Refused refused) {
      return driver.refused(action, process, refused.reason());
    }
    committed(action, process, cluster().process(process));
    return StepResult.performed();
  }

  /** Returns whether the step committed, that is, whether each actor has the expected placement or a newer one. */
  private boolean isApplied(ActorOutcome.OutcomeUnknown unknown) {
    Placements placements = placements();
    return unknown.ifApplied().entrySet().stream().allMatch(expected -> {
      PlacementRecord now = placements.placement(expected.getKey());
      return now.equals(expected.getValue())
          || !expected.getValue().isVacant() && now.epoch() > expected.getValue().epoch();
    });
  }

  private Placements placements() {
    return new Placements(cluster().reads(), keys());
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

  /**
   * Performs a step, possibly with an injected fault. Then updates its process's local ownership state, as the runtime
   * would.
   */
  @Override
  protected StepResult execute(String action, Map<String, Value> params) {
    claimsInFlight = hosts.snapshot();
    StepResult result = super.execute(action, params);
    if (action.equals("NodeLeave") && result instanceof StepResult.Performed) {
      hosts.end(processes().values().get(params.get("p")));
      driver.addExtraStep(() -> params.get("p") + " stops its actors first");
    }
    List<SimulatedHosts.Claims> claims = hosts.snapshot();
    int process = cluster().processOf(params);
    if (process >= 0) {
      hosts.follow(process, this::placements);
    }
    if (hosts.snapshot() != claims) {
      driver.addExtraStep(() -> "a process drops the actors of an ended incarnation, or learns that its lease expired");
    }
    return result;
  }

  @Override
  public OtherPaths otherPaths() {
    OtherPaths alone = super.otherPaths();
    OtherPaths grouped = new GroupCheck(this, driver, this::scoped, actions, constants.actors(), StepGroup::perform);
    // The membership models check the paths of membership actions.
    return (step, from, counts) -> !isOwn(step.action()) ? Optional.empty()
        : alone.violatedBy(step, from, counts).or(() -> grouped.violatedBy(step, from, counts));
  }

  /**
   * Excludes two interleavings that can occur while a commit's outcome is unknown. In both, the implementation gives up
   * ownership earlier than the specification.
   *
   * <p>First, a node stops an actor and is then marked as failed. The implementation leaves the actor stopped. In the
   * specification, the node still hosts it without a lease.
   *
   * <p>Second, a node wins an election but is replaced before it learns the result. In the implementation, the node
   * never leads. In the specification, it briefly considers itself the leader.
   */
  @Override
  public boolean mayHappenMeanwhile(ActionInstance step, ActionInstance unsettled) {
    boolean fails = step.action().equals("MarkNodeFailed") && targetsNodeOf(step, unsettled);
    boolean takes = step.action().equals("TakeDueActor");
    return super.mayHappenMeanwhile(step, unsettled)
        && !((fails || takes) && actorActions.contains(unsettled.action()));
  }

  @Override
  public VariableMap project() {
    return projection.now(super.project(), stored());
  }

  @Override
  public List<InvariantViolation> violatedAfterReply() {
    List<InvariantViolation> violated = new ArrayList<>(super.violatedAfterReply());
    violated.addAll(ActorInvariants.violatedBy(cluster(), keys(), constants, stored(), hosts));
    return violated;
  }

  @Override
  protected List<InvariantViolation> violatedBeforeReply(int process) {
    List<InvariantViolation> violated = super.violatedBeforeReply(process);
    // A process that owns nothing cannot be wrong about an actor.
    if (!claimsInFlight.get(process).byName().isEmpty()) {
      List<SimulatedHosts.Claims> settled = hosts.snapshot();
      hosts.restore(claimsInFlight);
      ActorInvariants.violatedBy(cluster(), keys(), constants, stored(), hosts).stream()
          .filter(violation -> !ActorInvariants.NEED_THE_REPLY.contains(violation.name())).forEach(violated::add);
      hosts.restore(settled);
    }
    return violated;
  }

  @Override
  protected Object localState(int process) {
    return List.of(super.localState(process), hosts.snapshot().get(process));
  }

  @Override
  protected Layer layer() {
    return ofElections ? Layer.ELECTIONS : Layer.ACTORS;
  }

  @Override
  public boolean isOwn(String action) {
    return actorActions.contains(action);
  }

  @Override
  protected Set<String> storedVariables() {
    return ActorProjection.STORED;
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
    hosts.restore(earlier.claims());
  }

  @Override
  public Object hiddenState() {
    return List.of(super.hiddenState(), projection.hidden(stored()));
  }

  @Override
  protected boolean isProjected(Bytes key) {
    return isOfActors.computeIfAbsent(key, StoredActors::isActorKey);
  }
}
