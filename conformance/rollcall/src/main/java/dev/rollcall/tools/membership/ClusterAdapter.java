package dev.rollcall.tools.membership;

import dev.rollcall.conformance.explore.Footprints;
import dev.rollcall.conformance.explore.InstrumentedSystem;
import dev.rollcall.conformance.explore.OtherPaths;
import dev.rollcall.conformance.explore.StoreEffects;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepCheck.Transactional;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.ActionProperties;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.effects.ClusterEffects;
import dev.rollcall.tools.effects.StepWrites;
import dev.rollcall.tools.effects.UnmodelledData;
import dev.rollcall.tools.faults.SnapshotCheck;
import dev.rollcall.tools.faults.StepPaths;
import dev.rollcall.tools.footprints.ClusterFootprints;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Base class that makes a simulated cluster explorable. It evaluates the model's CONSTRAINTs, injects store failures,
 * and gives access to the writes and reads of each step. {@link MembershipSystem} can be understood without reading
 * this class. Not thread-safe.
 */
public abstract class ClusterAdapter extends SpecAdapter implements InstrumentedSystem, Transactional {
  private final ProcessDriver driver;
  private final SimulatedCluster cluster;
  private final Protocol protocol;
  private final StepWrites writes;
  private final Footprints footprints;
  private final SnapshotCheck snapshotCheck;
  private final HiddenState.Reader hidden;
  private final Set<Bytes> otherKeys = new HashSet<>();
  private final Map<String, BooleanSupplier> constraints = new TreeMap<>();
  private Optional<ActionProperties> actionProperties = Optional.empty();
  /** In a mutant, the action whose process keeps its roles while its commit is in flight; otherwise empty. */
  private String lacksInFlight = "";

  @SuppressWarnings("this-escape") // The callbacks that it registers run only after construction.
  ClusterAdapter(ProcessDriver driver, Protocol protocol) {
    this.driver = driver;
    this.cluster = driver.cluster();
    this.protocol = protocol;
    this.writes = new StepWrites(cluster);
    this.footprints = new ClusterFootprints(this, driver, this::localState);
    this.snapshotCheck = new SnapshotCheck(this, driver);
    this.hidden = new HiddenState.Reader(cluster, key -> otherKeys.contains(key) || isProjected(key));
  }

  /** Returns the protocol layer that this adapter maps. */
  protected abstract Layer layer();

  /** Returns whether the action belongs to that layer. All other actions belong to membership. */
  public abstract boolean isOwn(String action);

  /** Returns the variables that this layer keeps in the store. */
  protected abstract Set<String> storedVariables();

  /** Returns the complete local state of a process, as a value. */
  protected Object localState(int process) {
    return cluster.localState(process);
  }

  /** Returns whether a subclass maps this store key to a TLA+ variable. Such keys are not part of the hidden state. */
  protected boolean isProjected(Bytes key) {
    return false;
  }

  public final ProcessDriver driver() {
    return driver;
  }

  public final StepWrites writes() {
    return writes;
  }

  final SnapshotCheck snapshotCheck() {
    return snapshotCheck;
  }

  @Override
  public final StoreEffects effects() {
    return new ClusterEffects(this, driver, writes, this::isOwn, storedVariables());
  }

  @Override
  public final Footprints footprints() {
    return footprints;
  }

  @Override
  public OtherPaths otherPaths() {
    return new StepPaths(this, driver, protocol, this::localState);
  }

  @Override
  public final void sampleOwnChecks() {
    driver.speculation().sample();
  }

  /** Registers the Java equivalent of a TLC state constraint. */
  protected final void constraint(String name, BooleanSupplier isSatisfied) {
    constraints.put(name, isSatisfied);
  }

  @Override
  public List<String> constraints() {
    return List.copyOf(constraints.keySet());
  }

  @Override
  public boolean satisfies(String constraint) {
    return constraints.get(constraint).getAsBoolean();
  }

  /**
   * Sets the action properties that {@link #violatedByStep} evaluates. They are not needed if the exploration is
   * compared with TLC's state graph, because TLC has then checked them.
   */
  public final void checkStepsWith(ActionProperties formulas) {
    actionProperties = Optional.of(formulas);
  }

  @Override
  public final List<InvariantViolation> violatedByStep(Map<String, Value> before) {
    try {
      return actionProperties.map(formulas -> formulas.violatedBy(before, project())).orElse(List.of()).stream()
          .map(name -> new InvariantViolation(name, "its formula in the specification is false for this step"))
          .toList();
    } catch (SpecErrorException e) {
      // Any other exception would count as a crash of the implementation.
      throw new UnreplayableTraceException(e.getMessage());
    }
  }

  @Override
  public Object hiddenState() {
    return hidden.read();
  }

  /** Puts {@link UnmodelledData} into the embedded store, before the first step. */
  final void addOtherData() {
    MemorySnapshot other = UnmodelledData.of(cluster.keys(), layer());
    other.forEach(entry -> otherKeys.add(entry.key()));
    cluster.shared().restore(other, other);
  }

  @Override
  public Optional<FaultedStep> performUnder(StoreFault fault, String action, Map<String, Value> params) {
    return performUnder(fault, action, params, ProcessDriver.NOTHING);
  }

  @Override
  public Optional<FaultedStep> performUnder(
      StoreFault fault, String action, Map<String, Value> params, Runnable meanwhile) {
    return isEnvironmentAction(action) ? Optional.empty() : Optional.of(
        snapshotCheck.runFaulted(() -> driver.withFault(fault, meanwhile, () -> perform(action, params))));
  }

  /**
   * Allows only steps of other nodes, not of other processes of the same node. A node's second process would supersede
   * the first and overwrite its commit receipt. The first could then not resolve an unknown commit outcome.
   */
  @Override
  public boolean mayHappenMeanwhile(ActionInstance step, ActionInstance unsettled) {
    // FindSilent must not target a node with an unknown commit outcome. The commit may have renewed that node's lease,
    // and then the node cannot time out.
    return !cluster.nodeOf(step).equals(cluster.nodeOf(unsettled))
        && !(step.action().equals("FindSilent") && targetsNodeOf(step, unsettled));
  }

  /** Returns whether {@code step} targets the node that is waiting for the commit outcome of {@code unsettled}. */
  protected final boolean targetsNodeOf(ActionInstance step, ActionInstance unsettled) {
    return cluster.nodeOf(unsettled).filter(node -> Value.of(node.value()).equals(step.params().get("t"))).isPresent();
  }

  protected final boolean hasInFlight(GuardedAction<?> action) {
    return !action.name().equals(lacksInFlight);
  }

  /** Turns this system into a mutant in which a process keeps its roles until the action's commit is confirmed. */
  public final void removeInFlight(String action) {
    lacksInFlight = action;
  }

  @Override
  public List<String> extraSteps() {
    return driver.extraSteps();
  }

  @Override
  public List<String> outdatedReads(Optional<Object> beforeFault) {
    return snapshotCheck.harmfulReads(beforeFault);
  }

  @Override
  public Optional<String> refusingGuard() {
    return driver.latestRefusal().guard();
  }

  @Override
  public void close() {
    cluster.shared().close();
  }
}
