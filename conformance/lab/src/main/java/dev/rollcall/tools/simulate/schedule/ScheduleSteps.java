package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetApplications;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.SimulatedProcess;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Applies a schedule's faults and requests to a simulated cluster. Skips impossible entries, such as crashing a node
 * that is already down. Not thread-safe.
 */
public final class ScheduleSteps {
  private final Fleet fleet;
  /** The contents to which the store is about to return, or null. */
  private MemorySnapshot durable;
  private Optional<Duration> firstLoss = Optional.empty();

  /** Call this before the members start, so that faults can affect every store watch. */
  public ScheduleSteps(Fleet fleet) {
    this.fleet = fleet;
    fleet.trackWatches();
  }

  /** Applies the schedule entry, and returns whether it affected any node. */
  public boolean apply(Entry entry) {
    fleet.expectNewWork();
    return switch (entry.action()) {
      case NODE_START -> each(entry, member -> !member.isRunning(), member -> start(member, entry.time()));
      case NODE_START_ELSEWHERE -> each(entry, member -> member.isRunning() && (member.isStopped() || member.isCut()),
          this::startElsewhere);
      case NODE_CRASH -> each(entry, FleetMember::isRunning, FleetMember::crash);
      case NODE_PAUSE -> each(entry, ScheduleSteps::isExecuting, member -> pause(member, entry));
      case NODE_SUSPEND -> each(entry, ScheduleSteps::isExecuting, FleetMember::suspend);
      case NODE_RESUME -> resume(entry.nodes());
      case CUT_STORE -> each(entry, member -> !member.isCut(), FleetMember::cut);
      case HEAL_STORE -> each(entry, member -> member.isCut() || member.storeFaults().any(), ScheduleSteps::healStore);
      case SLOW_STORE -> each(entry, member -> true, member -> member.storeFaults().delay(entry.time()));
      case SLOW_READ_VERSION ->
          each(entry, member -> true, member -> member.storeFaults().delayReadVersions(entry.time()));
      case CONFLICT_COMMITS, UNKNOWN_COMMITTED, UNKNOWN_NOT_COMMITTED, UNKNOWN_COMMITTED_LATER ->
          each(entry, member -> true, member -> member.storeFaults().set(entry.action().fault(), entry.number()));
      case LOSE_WATCHES, DELAY_WATCHES, FIRE_WATCHES, FAIL_WATCHES ->
          each(entry, member -> true, member -> injectWatchFault(member, entry));
      case FAIL_READS, HANG_READS -> each(entry, member -> true, member -> member.storeFaults()
          .makeUnreadable(List.of(entry.keys()), entry.action() == ScheduledAction.HANG_READS));
      case LOSE_COMMITS -> loseCommits(entry.time());
      case CREATE_PARTITION -> links(entry, (a, b) -> !fleet.network().isPartitioned(a, b), fleet.network()::partition);
      case CREATE_ONE_WAY_PARTITION ->
          links(entry, (a, b) -> !fleet.network().isPartitioned(a, b), fleet.network()::partitionOneWay);
      case HEAL_PARTITION -> links(entry, fleet.network()::isAnyWayPartitioned, fleet.network()::heal);
      case DRIFT_CLOCK -> each(entry, member -> true, member -> member.drift(entry.number()));
      case STEP_CLOCK -> each(entry, member -> true, member -> member.stepClock(entry.time()));
      case NODE_CLOSE -> each(entry, ScheduleSteps::isExecuting, FleetMember::close);
      case NODE_JOIN ->
          each(entry, member -> member.isRunning() && member.isAskedToLeave(), FleetMember::requestJoin);
      case NODE_LEAVE ->
          each(entry, member -> member.isRunning() && !member.isAskedToLeave(), FleetMember::requestLeave);
      case ACTIVATE_ACTOR -> each(entry, member -> member.isRunning() && !member.simulated().activatesWithoutFactory(),
          member -> call(member, Method.ACTIVATE, entry, Actors::activate));
      case DEACTIVATE_ACTOR -> each(entry, FleetMember::isRunning,
          member -> call(member, Method.DEACTIVATE, entry, Actors::deactivate));
      case CAMPAIGN -> each(entry, member -> true, member -> fleet.elections().campaign(member, entry.actor()));
      case RESIGN -> each(entry, member -> true, member -> fleet.elections().resign(member, entry.actor()));
      case PRIMARY_RESIGN ->
          each(entry, FleetMember::isPrimary, member -> member.request(member.simulated()::resign));
      case REQUEST -> each(entry, FleetMember::isRunning,
          member -> member.request(() -> member.simulated().request(entry.request())));
      case PLACE_ACTOR ->
          each(entry, FleetMember::isRunning, member -> call(member, Method.PLACE, entry, Actors::place));
      case CALL_API -> each(entry, FleetMember::isRunning, member -> {
        SimulatedProcess process = member.simulated();
        process.inBackground(() -> applications().call(process, (int) entry.number()));
        applications().contend((int) entry.number());
      });
      case SLOW_CALLBACKS, HANG_STARTS, HANG_DRAINS ->
          each(entry, member -> true, member -> applications().delay(member, entry.action().fault(), entry.time()));
      case FAIL_CALLBACKS, REENTER_CALLBACKS, FAIL_WORKERS ->
          each(entry, member -> true, member -> applications().inject(member, entry.action().fault(), entry.number()));
      case CLOSE_FROM -> each(entry, FleetMember::isRunning,
          member -> member.simulated().closeCallers().closeFrom((Caller) entry.argument()));
      case HEAL_CALLBACKS -> each(entry, applications()::hasFaults, applications()::heal);
    };
  }

  private boolean loseCommits(Duration time) {
    if (durable != null) {
      return false;
    }
    durable = fleet.store().snapshot();
    fleet.time().at(fleet.time().now().plus(time).toNanos(), this::rollBack);
    return true;
  }

  private void rollBack() {
    if (durable != null) {
      firstLoss = firstLoss.or(() -> Optional.of(fleet.time().now()));
      fleet.store().restore(durable);
      durable = null;
    }
  }

  /** Returns when the store first lost commits. */
  Optional<Duration> firstLoss() {
    return firstLoss;
  }

  private FleetApplications applications() {
    return fleet.applications().orElseThrow(() -> new IllegalStateException("this fleet has no applications"));
  }

  /**
   * Makes an actor API call. If the process runs a simulated application, the call goes through that application, so
   * that it appears in the recorded history.
   */
  private static void call(FleetMember member, Method method, Entry entry, BiConsumer<Actors, ActorId> direct) {
    Application application = member.simulated().application();
    member.request(application == null ? () -> direct.accept(member.api().actors(), entry.actor())
        : () -> application.call(method, new Name(false, entry.actor()), member.node()));
  }

  /**
   * Ends all faults. Crashed nodes stay down. A process is killed if it was asked to close its member, or if a newer
   * one runs under its node id.
   */
  public void healAll() {
    rollBack();
    for (FleetMember member : List.copyOf(fleet.members())) {
      if (member.isRunning() && (fleet.member(member.node()) != member || member.simulated().isAskedToClose())) {
        member.crash();
      } else if (member.isRunning()) {
        member.simulated().closeCallers().cancel();
      }
      healStore(member);
      member.drift(0);
      fleet.members().forEach(other -> fleet.network().heal(member, other));
    }
    fleet.applications().ifPresent(FleetApplications::healAll);
    resume(List.of());
  }

  private boolean each(Entry entry, Predicate<FleetMember> which, Consumer<FleetMember> action) {
    List<FleetMember> members = members(entry.nodes()).stream().filter(which).toList();
    members.forEach(action);
    return !members.isEmpty();
  }

  private List<FleetMember> members(List<NodeId> nodes) {
    return nodes.isEmpty() ? fleet.members().stream().filter(member -> fleet.member(member.node()) == member).toList()
        : nodes.stream().map(fleet::member).filter(Objects::nonNull).toList();
  }

  private static void healStore(FleetMember member) {
    member.heal();
    member.storeFaults().heal();
  }

  private static void injectWatchFault(FleetMember member, Entry entry) {
    member.storeFaults().set(entry.action().fault(), entry.number());
    if (member.isRunning()) {
      member.store().watches().injectFaults();
    }
  }

  private static boolean isExecuting(FleetMember member) {
    return member.isRunning() && !member.isStopped();
  }

  private static void start(FleetMember member, Duration lease) {
    if (lease != null) {
      MembershipConfig config =
          MembershipConfig.builder().leaseDuration(lease).votes(member.config().votes()).build();
      member.configure(config, MemberSettings.of(config).withRejoinDelay(member.settings().rejoinDelay())
          .withForgetAfter(member.settings().forgetAfter()));
    }
    member.start();
  }

  /** The new machine has the schedule's settings, even if the earlier one was started with a lease of its own. */
  private void startElsewhere(FleetMember earlier) {
    FleetMember member = fleet.replace(earlier);
    member.configure(fleet.config(), fleet.settings());
    member.start();
  }

  private static void pause(FleetMember member, Entry entry) {
    if (entry.argument() == null) {
      member.pause();
    } else {
      member.storeFaults().pauseAt((int) entry.number());
    }
  }

  private boolean resume(List<NodeId> nodes) {
    members(nodes).forEach(member -> member.storeFaults().pauseAt(0));
    List<FleetMember> stopped = fleet.members().stream().filter(member -> member.isRunning() && member.isStopped())
        .filter(member -> nodes.isEmpty() || nodes.contains(member.node())).toList();
    stopped.forEach(member -> {
      if (member.isSuspended()) {
        member.wakeUp();
      }
      if (member.isPaused()) {
        member.resume();
      }
    });
    return !stopped.isEmpty();
  }

  private boolean links(
      Entry entry, BiPredicate<FleetMember, FleetMember> which, BiConsumer<FleetMember, FleetMember> action) {
    boolean found = false;
    for (FleetMember a : members(entry.nodes())) {
      for (FleetMember b : members(entry.peers())) {
        if (a != b && !(entry.peers().isEmpty() && entry.nodes().contains(b.node())) && which.test(a, b)) {
          action.accept(a, b);
          found = true;
        }
      }
    }
    return found;
  }
}
