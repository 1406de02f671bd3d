package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.doctor.Doctor;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.text.Durations;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.cluster.DecisionChecks;
import dev.rollcall.tools.simulate.cluster.FairnessCheck;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetApplications;
import dev.rollcall.tools.simulate.cluster.FleetInvariants;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.InjectedFault;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.cluster.QueryCheck;
import dev.rollcall.tools.simulate.cluster.SimulatedObserver;
import dev.rollcall.tools.simulate.cluster.SimulatedProbes;
import dev.rollcall.tools.simulate.cluster.Violation;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs one {@link Schedule} against production members, in virtual time on an embedded store. The same schedule gives
 * the same run in any JVM. When the schedule ends, all faults stop but crashed nodes stay down. The survivors must then
 * recover within a time limit. Single-use and not thread-safe.
 *
 * <p>Processes interleave while a store call is delayed or paused. If the schedule includes simulated applications, the
 * threads of one process also interleave during such calls and during slow callbacks. There are no other preemption
 * points.
 */
public final class Simulation {
  /** The number of invariant checks between two runs of the store's consistency check (the doctor). */
  private static final int DOCTOR_INTERVAL = 500;
  /** The number of round trips for which an actor may be down while it is rebalanced. */
  private static final int MOVE_TRIPS = 40;
  private static final int HAND_OVER_TRIPS = 10;
  /** The budget of tasks and transactions: a fixed part, and a part for each node and virtual second. */
  private static final long BASE_BUDGET = 100_000;
  private static final long BUDGET_PER_SECOND = 500;
  /** Observers poll every ten seconds, and back off for as long after an outage. */
  private static final Duration OBSERVER_LAG = Duration.ofSeconds(30);
  /** A node may delay its join once it has failed more often than this. */
  private static final int FAILURES_WITHOUT_DELAY = 3;
  /** The faults that can make an actor fail, or exceed its start timeout. */
  private static final Set<InjectedFault> START_FAULTS = Set.of(InjectedFault.FAIL_CALLBACKS,
      InjectedFault.FAIL_WORKERS, InjectedFault.HANG_STARTS, InjectedFault.SLOW_CALLBACKS);

  private final Schedule schedule;
  private final MemberBuild build;
  private final MembershipConfig config;
  private final MemberSettings settings;
  private final VirtualTime time = new VirtualTime();
  private final MemoryStore store;
  private final Fleet fleet;
  private final FleetInvariants invariants;
  private final FencedClients clients;
  private final ScheduleSteps steps;
  private final Timeline timeline;
  private final boolean recordsTimeline;
  private FleetTrace trace;
  private final Map<ScheduledAction, Long> done = new TreeMap<>();
  private Set<Long> states = Set.of();
  private Optional<String> wrongAnswer = Optional.empty();
  private int idle;
  private Duration healedAt;
  private Duration recoveredSince;
  /**
   * The deadline for an actor to restart after rebalancing has stopped it. Downtime before this deadline does not count
   * against the cluster's recovery time.
   */
  private long graceNanos = -1;
  private Duration previouslyRecoveredSince;
  private boolean delayed;
  private String lastBlocker = "";

  /**
   * @param build the code that all members run
   * @param recordsTimeline whether to record the timeline, which slows the run
   */
  public Simulation(Schedule schedule, MemberBuild build, boolean recordsTimeline) {
    this.schedule = schedule;
    this.build = build;
    this.recordsTimeline = recordsTimeline;
    this.config = schedule.config();
    this.timeline = new Timeline(time, config.failureTimeout());
    this.settings = MemberSettings.of(config).withForgetAfter(schedule.members().forgetAfter());
    time.allowSleep();
    this.store = new MemoryStore(MemorySnapshot.EMPTY, time::nowNanos);
    this.fleet = new Fleet(time, store, store, config, settings, this::onEvent, schedule.seed());
    fleet.useBuilds((node, at) -> build);
    if (schedule.entries().stream().anyMatch(entry -> ScheduledAction.OF_APPLICATIONS.contains(entry.action()))) {
      fleet.runApplications(schedule.seed());
    }
    if (schedule.members().allHostActors()) {
      fleet.hostActorsEverywhere();
    }
    schedule.members().defaults().forEach(fleet::keepDefault);
    if (recordsTimeline) {
      fleet.applications().ifPresent(all -> all.onCall(call -> timeline.add("* " + call.text())));
    }
    if (!schedule.probes()) {
      fleet.network().disableProbes();
    }
    this.invariants = new FleetInvariants(fleet);
    fleet.checkTransactions();
    DecisionChecks.watch(fleet);
    fleet.checkRetries();
    FairnessCheck.watch(fleet, build.fairSteps());
    fleet.afterEachRun(this::runDoctor);
    fleet.budget()
        .limit(() -> BASE_BUDGET + BUDGET_PER_SECOND * fleet.members().size() * (time.nowNanos() / 1_000_000_000));
    this.clients = new FencedClients(fleet, schedule.seed());
    this.steps = new ScheduleSteps(fleet);
  }

  /** Enables the protocol {@link #journal}. Must be called before {@link #run}. */
  public void keepJournal() {
    fleet.keepJournal();
  }

  /** Returns the fleet, which may be reconfigured until the run begins. */
  public Fleet fleet() {
    return fleet;
  }

  /** Enables recording for {@link #trace}, which slows the run. Must be called before {@link #run}. */
  public void keepTrace() {
    trace = new FleetTrace(fleet);
  }

  /** Returns the run as a ClusterMembership trace, up to its first violation. Requires {@link #keepTrace}. */
  public Trace trace(SimulationResult result) {
    Optional<Violation> first = result.violations().stream().min(Comparator.comparing(Violation::at));
    Trace recorded = trace.until(first.map(Violation::at).orElse(result.simulated()), "seed " + schedule.seed());
    return first.isEmpty() ? recorded
        : new Trace(recorded.header().withNote("divergence", first.get().toString())
            .withNote("details", String.join("\n", result.timeline())), recorded.states());
  }

  /** Returns a snapshot of the store. */
  public MemorySnapshot contents() {
    return store.snapshot();
  }

  /** Enables collecting the visited abstract states. Must be called before {@link #run}. */
  void collectStates() {
    states = new AbstractStates(fleet).seen();
  }

  /** Returns the journal's entries, oldest first. It is empty unless {@link #keepJournal} was called. */
  public List<JournalEntry> journal() {
    List<JournalEntry> events = new ArrayList<>();
    new JournalReader(fleet.store(), fleet.keys()).read(Versionstamp.NONE, Long.MAX_VALUE, events::add);
    return events;
  }

  /** Starts the initial processes. */
  void begin() {
    for (int i = 1; i <= schedule.highestNode(); i++) {
      clients.start(fleet.add());
      fleet.members().get(i - 1).latency(schedule.links().get((i - 1) % schedule.links().size()));
    }
    if (!schedule.slowestTrip().isZero()) {
      timeline.add("* links " + schedule.links().stream().map(link -> "round trip " + Durations.text(link.roundTrip())
          + " plus " + Durations.text(link.readVersion()) + " for a read version").toList());
    }
    fleet.members().subList(0, schedule.nodes()).forEach(FleetMember::start);
  }

  public SimulationResult run() {
    SimulationResult result = runWithoutShutdown();
    if (!fleet.budget().isExceeded()) {
      fleet.shutDown();
    }
    return result;
  }

  /** Runs the schedule, and leaves the members running. */
  SimulationResult runWithoutShutdown() {
    begin();
    for (Entry entry : schedule.entries()) {
      if (entry.at().compareTo(schedule.lasts()) < 0) {
        time.at(entry.at().toNanos(), () -> take(entry));
      }
    }
    try {
      time.pass(schedule.lasts());
      time.at(time.nowNanos(), this::heal);
      SimulationResult.Recovery recovery = awaitRecovery();
      fleet.applications().ifPresent(this::awaitRest);
      awaitObservers();
      if (recovery.took().isPresent()) {
        // A member that has left cannot notice that the store has lost its leave.
        List<FleetMember> asked =
            fleet.members().stream().filter(member -> steps.firstLoss().isEmpty() || !member.hasLeft()).toList();
        wrongAnswer = QueryCheck.findWrongAnswer(asked, fleet::passUntil);
      }
      return result(recovery);
    } catch (IllegalStateException e) {
      if (!fleet.budget().isExceeded()) {
        throw e;
      }
      return result(new SimulationResult.Recovery(bound(), Optional.empty(), "the run was ended"));
    }
  }

  private void awaitObservers() {
    Supplier<Optional<String>> lag = () -> fleet.members().stream().filter(FleetMember::isRunning)
        .flatMap(member -> member.simulated().observer().flatMap(SimulatedObserver::lag).stream()).findFirst();
    fleet.passUntil(() -> lag.get().isEmpty(), OBSERVER_LAG);
    lag.get().ifPresent(why -> fleet.violated(Guarantee.OBSERVER_CATCHES_UP, why));
  }

  private SimulationResult result(SimulationResult.Recovery recovery) {
    clients.checkRegisters();
    List<Violation> violations = new ArrayList<>(fleet.violations());
    invariants.damage().ifPresent(violations::add);
    steps.firstLoss().filter(_ -> !fleet.budget().isExceeded()).ifPresent(loss -> {
      // No safety property survives a loss of commits. Once the cluster has recovered, they must all hold again.
      violations.removeIf(violation -> violation.at().compareTo(loss) >= 0);
      fleet.forgetViolations();
      FleetInvariants afterwards = new FleetInvariants(fleet);
      time.pass(config.leaseDuration());
      violations.addAll(afterwards.violations());
    });
    wrongAnswer.ifPresent(why -> violations.add(new Violation(time.now(), Guarantee.QUERIES_EQUAL_THE_STORE, why)));
    if (!recovery.isWithin(recovery.bound())) {
      violations.add(new Violation(time.now(), Guarantee.RECOVERY, recovery.toString()));
    }
    fleet.injectedFaults().forEach((fault, count) -> done.merge(ScheduledAction.of(fault), count, Long::sum));
    Map<String, Long> requests = new TreeMap<>();
    ActionRequest.actionsOf(build.protocol())
        .forEach(action -> requests.put(action.name(), fleet.countPerformed(action.name())));
    return new SimulationResult(schedule, violations, recovery, done, requests, idle, invariants.checked(),
        clients.refused(), time.now(), recordsTimeline ? timeline.lines : List.of(), states);
  }

  /** Periodically runs the store's consistency check (the doctor), which must find no defect under any fault. */
  private void runDoctor() {
    if (invariants.checked() % DOCTOR_INTERVAL == 0) {
      new Doctor(fleet.store(), Fleet.CLUSTER).examine().ifPresent(found -> found.defects().stream()
          .map(defect -> Keys.describe(defect.key()) + ": " + defect.problem())
          .forEach(defect -> fleet.violated(Guarantee.DOCTOR, defect)));
    }
  }

  void take(Entry entry) {
    boolean found = recordsTimeline ? applyAndRecord(entry) : steps.apply(entry);
    if (found && trace != null) {
      trace.record(entry);
    }
    if (!found) {
      idle++;
    } else if (!entry.action().isCountedOnInjection(entry)) {
      done.merge(entry.action(), 1L, Long::sum);
    }
    // Check before any thread has reacted, for example at a member that has just woken from a pause.
    fleet.onRun();
  }

  private boolean applyAndRecord(Entry entry) {
    int line = timeline.begin();
    boolean found = steps.apply(entry);
    timeline.complete(line, (found ? "* " : "- ") + entry);
    return found;
  }

  private void heal() {
    timeline.add("* all faults end");
    steps.healAll();
    startSurvivors();
    healedAt = time.now();
    fleet.afterEachRun(this::poll);
  }

  /**
   * Ensures that enough processes remain to vote out a dead node. Prefers to restart crashed nodes, and otherwise asks
   * departed nodes to rejoin. Nodes that are still leaving are the last choice, because they may be waiting to hand
   * over actors.
   */
  private void startSurvivors() {
    long survivors = fleet.members().stream().filter(FleetMember::stays).count();
    fleet.members().stream().filter(member -> fleet.member(member.node()) == member)
        .filter(member -> !member.isRunning() || member.isAskedToLeave())
        .sorted(Comparator.comparing(FleetMember::isRunning).thenComparing(member -> !member.hasLeft()))
        .limit(Math.max(0, schedule.votes() - survivors))
        .forEach(member -> {
          if (member.isRunning()) {
            member.requestJoin();
          } else {
            member.start();
          }
        });
  }

  /**
   * Waits until the cluster has recovered. It must then stay recovered until pending failure detections have had time
   * to finish.
   */
  private SimulationResult.Recovery awaitRecovery() {
    time.pass(Duration.ZERO);
    Duration bound = bound();
    Duration lasts = config.failureTimeout().plus(settings.pollInterval().multipliedBy(2));
    Duration end = healedAt.plus(bound.plus(settings.rejoinDelay()).multipliedBy(2));
    while (time.now().compareTo(end) < 0
        && (recoveredSince == null || recoveredSince.plus(lasts).compareTo(time.now()) > 0)) {
      time.pass(settings.pollInterval());
    }
    SimulationResult.Recovery recovery =
        new SimulationResult.Recovery(bound, Optional.ofNullable(recoveredSince).map(since -> since.minus(healedAt)),
            fleet.recoveryBlocker().orElse(lastBlocker));
    return recovery.isWithin(bound) || !delayed ? recovery
        : new SimulationResult.Recovery(bound.plus(settings.rejoinDelay()), recovery.took(), recovery.lacked());
  }

  /** Waits for quiescence, since a recovered cluster may still be rebalancing actors or serving a lock's queue. */
  private void awaitRest(FleetApplications applications) {
    long trips = MOVE_TRIPS + (long) HAND_OVER_TRIPS * applications.openLockRequests();
    long maxPolls = 4 + schedule.slowestTrip().multipliedBy(trips).dividedBy(settings.pollInterval());
    for (long polls = 0; polls < maxPolls && !fleet.history().isAtRest(); polls++) {
      time.pass(settings.pollInterval());
    }
    fleet.history().violationsAtRest().forEach(fleet::violated);
  }

  /** Returns whether the faults entitle a member to back off before it starts an actor or joins again. */
  private boolean mayBackOff() {
    if (lastBlocker.equals(Fleet.ACTOR_STOPPED)) {
      return !Collections.disjoint(fleet.injectedFaults().keySet(), START_FAULTS);
    }
    Registry stored = new Registry(store.snapshot(), fleet.keys());
    return fleet.members().stream().filter(member -> member.isRunning() && !member.isAskedToLeave())
        .map(FleetMember::node).filter(node -> !stored.state(node).isMember())
        .flatMap(node -> Kinds.FAILURES.get(stored, node).stream())
        .anyMatch(failures -> failures.count() > FAILURES_WITHOUT_DELAY);
  }

  private Duration bound() {
    Duration longest = fleet.members().stream()
        .map(member -> member.settings().recoveryBound(member.config(), fleet.countDead(), schedule.slowestTrip()))
        .max(Duration::compareTo).orElseThrow();
    // If a store watch was lost before the faults ended, a member may miss a change until its next periodic read.
    boolean lost = fleet.injectedFaults().containsKey(InjectedFault.LOSE_WATCHES);
    return longest.plus(schedule.probes() ? SimulatedProbes.TIMEOUT : Duration.ZERO)
        .plus(lost ? settings.refreshInterval() : Duration.ZERO);
  }

  private void poll() {
    Optional<String> blocker = fleet.recoveryBlocker();
    if (blocker.isPresent()) {
      lastBlocker = blocker.get();
      delayed = delayed || mayBackOff();
      long until = time.nowNanos() + (lastBlocker.equals(Fleet.ACTOR_STOPPED) ? MOVE_TRIPS : 0)
          * schedule.slowestTrip().toNanos();
      graceNanos = recoveredSince != null ? until : Math.min(graceNanos, until);
      previouslyRecoveredSince = recoveredSince != null ? recoveredSince : previouslyRecoveredSince;
      recoveredSince = null;
    } else if (recoveredSince == null && time.nowNanos() <= graceNanos) {
      recoveredSince = previouslyRecoveredSince;
    } else if (recoveredSince == null) {
      recoveredSince = time.now();
      timeline.add("* the cluster has recovered");
    }
  }

  private void onEvent(FleetMember member, String event, String about) {
    if (recordsTimeline) {
      timeline.onEvent(member, event, about);
    }
    if (event.equals("leaseLost") && isHealthy(member)) {
      fleet.violated(Guarantee.HEALTHY_KEEPS_LEASE, member.node() + " lost its lease");
    } else if (event.equals("superseded") && mayBeSuperseded(member)) {
      // A real application exits once another process has taken over its node id. Any other member must recover.
      time.at(time.nowNanos(), member::crash);
    }
  }

  private boolean mayBeSuperseded(FleetMember member) {
    return steps.firstLoss().isPresent()
        || fleet.members().stream().anyMatch(other -> other != member && other.node().equals(member.node()));
  }

  /**
   * Returns whether the node is expected to be healthy. It must not have been asked to leave or close. Also, either it
   * has had no infrastructure fault yet, or all faults ended more than two lease durations ago.
   */
  private boolean isHealthy(FleetMember member) {
    return !member.isAskedToLeave() && !member.simulated().isAskedToClose() && (schedule.entries().stream()
        .filter(entry -> entry.nodes().isEmpty() || entry.nodes().contains(member.node()))
        .filter(entry -> entry.action().compareTo(ScheduledAction.ACTIVATE_ACTOR) < 0)
        .allMatch(entry -> entry.at().compareTo(time.now()) > 0)
        || time.now().minus(schedule.lasts()).compareTo(member.config().leaseDuration().multipliedBy(2)) > 0);
  }

  /** A readable log of a run's faults and membership events. Not thread-safe. */
  private static final class Timeline {
    private static final Set<String> LOGGED_EVENTS = Set.of("joined", "left", "suspected", "failed", "primaryElected",
        "primaryLost", "leaseLost", "leaseRegained", "superseded", "activated", "deactivated");
    private static final Set<String> LOCAL_EVENTS =
        Set.of("leaseLost", "leaseRegained", "superseded", "activated", "deactivated");

    private final VirtualTime time;
    private final Duration duplicateWindow;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Duration> lastReported = new HashMap<>();

    /** @param duplicateWindow the time for which repeated reports of the same event are suppressed */
    Timeline(VirtualTime time, Duration duplicateWindow) {
      this.time = time;
      this.duplicateWindow = duplicateWindow;
    }

    void add(String what) {
      complete(begin(), what);
    }

    /**
     * Reserves a timeline line for a fault or request, so that it is listed before the events that it causes.
     *
     * @return the line's index, for {@link #complete}
     */
    int begin() {
      lines.add(String.format(Locale.ROOT, "%8s  ", VirtualTime.seconds(time.now())));
      return lines.size() - 1;
    }

    void complete(int line, String what) {
      lines.set(line, lines.get(line) + what);
    }

    /** Logs an event. All members report the same events, so only the first report is kept. */
    void onEvent(FleetMember member, String event, String about) {
      if (LOGGED_EVENTS.contains(event)) {
        boolean own = LOCAL_EVENTS.contains(event);
        String what = (own ? member.node() + " " + event + " " + about : event + " " + about).strip();
        Duration before = lastReported.put(what, time.now());
        if (before == null || time.now().minus(before).compareTo(duplicateWindow) > 0) {
          add(own ? what : what + ", says " + member.node());
        }
      }
    }
  }
}
