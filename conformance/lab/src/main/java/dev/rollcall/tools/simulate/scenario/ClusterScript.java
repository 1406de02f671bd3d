package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.MachineClock;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import dev.rollcall.tools.simulate.schedule.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The vocabulary of scenarios about a whole cluster: its settings, its network, and when it must react. */
abstract class ClusterScript extends Script {
  static final Duration FAILURE_TIMEOUT = MembershipConfig.DEFAULT.failureTimeout();
  /** A heartbeat is seen up to a poll interval late, and the reaction takes a few transactions. */
  static final Duration DETECTION = POLL.plus(MOMENT);
  /** Enough to notice that a link has changed, and to elect a primary. */
  static final Duration PROBING = POLL.multipliedBy(3);

  /** Starts members with the default settings. The first one becomes primary. */
  final List<ScriptedMember> members(int count) {
    return members(count, MembershipConfig.DEFAULT);
  }

  final List<ScriptedMember> members(int count, MembershipConfig config) {
    return Stream.generate(() -> member(config)).limit(count).toList();
  }

  /** Starts members that probe each other, and so notice partitions. */
  final List<ScriptedMember> probingMembers(int count) {
    run().fleet().network().enableProbes();
    return members(count);
  }

  final ScriptedMember member(MembershipConfig config) {
    return joined(outsider(config, MemberSettings.of(config)));
  }

  final ScriptedMember member(MemberSettings settings) {
    return joined(outsider(MembershipConfig.DEFAULT, settings));
  }

  final ScriptedMember outsider(MembershipConfig config, MemberSettings settings) {
    return run().start(run().fleet().add(config, settings), WorkKind.WORKER, builder -> {});
  }

  /** Cuts every link between the two sides. All members still reach the store. */
  final void partition(List<ScriptedMember> side, List<ScriptedMember> others) {
    changeLinks(ScheduledAction.CREATE_PARTITION, side, others);
  }

  final void partitionOneWay(List<ScriptedMember> from, List<ScriptedMember> to) {
    changeLinks(ScheduledAction.CREATE_ONE_WAY_PARTITION, from, to);
  }

  final void heal(List<ScriptedMember> side, List<ScriptedMember> others) {
    changeLinks(ScheduledAction.HEAL_PARTITION, side, others);
  }

  private static void changeLinks(ScheduledAction change, List<ScriptedMember> side, List<ScriptedMember> others) {
    side.forEach(member -> member.inject(change, nodes(others)));
  }

  final Duration now() {
    return run().fleet().time().now();
  }

  /** Waits for the member's next heartbeat, and returns a time just before its commit. */
  final Duration nextHeartbeat(ScriptedMember member) {
    Lease before = member.process().state().lease();
    await(new Condition(member + " renews its lease", () -> !member.process().state().lease().equals(before)),
        member.machine().settings().heartbeatInterval().plus(MOMENT));
    return now().minus(roundTrips(2));
  }

  /** Expects the condition to become true no sooner than the given time, and at most {@code slack} later. */
  final void awaitAt(Condition condition, Duration earliest, Duration slack) {
    run().awaitBetween(condition, earliest, earliest.plus(slack));
  }

  static Condition primaryAmong(List<ScriptedMember> members) {
    return new Condition("one of " + members + " is primary",
        () -> members.stream().anyMatch(member -> member.isPrimary().holds()));
  }

  final Condition termIs(long term) {
    return equal("the term", () -> run().registry().primary().term(), term);
  }

  final Condition viewNumberIs(long number) {
    return equal("the view number", () -> run().registry().viewNumber(), number);
  }

  /** Each of the members reports a view of exactly these members. */
  static Condition viewIs(List<ScriptedMember> members) {
    Set<NodeId> nodes = Set.copyOf(nodes(members));
    return new Condition("the view at each of " + members + " has exactly these members",
        () -> members.stream().allMatch(member -> member.api().view().members().equals(nodes)))
        .showing("the list of their views", () -> members.stream().map(member -> member.api().view()).toList());
  }

  final Condition passes(Fence fence) {
    return new Condition("the fence with the token " + fence.token() + " passes", () -> {
      try {
        fence.check(run().fleet().store().snapshot());
        return true;
      } catch (StaleFenceException e) {
        return false;
      }
    });
  }

  static <T> Condition equal(String what, Supplier<T> actual, T expected) {
    return new Condition(what + " is " + expected, () -> expected.equals(actual.get())).showing(what, actual);
  }

  /** Returns a list that receives each state that a commit gives to the node's record from now on. */
  final List<NodeState> statesOf(ScriptedMember member) {
    List<NodeState> states = new ArrayList<>();
    Keys keys = run().fleet().keys();
    run().fleet().afterEachCommit((writer, change) -> {
      NodeState after = new Registry(change.after(), keys).state(member.node());
      if (after != new Registry(change.before(), keys).state(member.node())) {
        states.add(after);
      }
    });
    return states;
  }

  /** Runs a separate cluster through a random schedule, and returns its events and the bytes that it has stored. */
  final List<Object> historyOf(long seed) {
    Schedule schedule = new ScheduleGenerator(3, Duration.ofMinutes(1), ScheduleGenerator.RATES).generate(seed);
    Simulation simulation = new Simulation(schedule, run().fleet().build(NodeId.of("n1")), true);
    return List.of(simulation.run().timeline(), simulation.contents());
  }

  /** Adds Active nodes whose processes have just crashed. They make a cluster large at little cost. */
  final void addCrashedNodes(int count) {
    run().log("* " + count + " nodes join and crash");
    for (int i = 0; i < count; i++) {
      takeSteps(NodeId.of("crashed-" + i), new NodeJoin(), new NodeJoinComplete());
    }
  }

  /** Changes the view twice for each visit, all in one instant. */
  final void joinAndLeave(int visits) {
    run().log("* a node joins and leaves " + visits + " times");
    for (int i = 0; i < visits; i++) {
      takeSteps(NodeId.of("visitor"), new NodeJoin(), new NodeJoinComplete(), new NodeLeave(), new NodeLeaveComplete());
    }
  }

  private void takeSteps(NodeId node, ProtocolAction... actions) {
    Fleet fleet = run().fleet();
    MachineClock clock = new MachineClock(fleet.time());
    NodeContext context = new NodeContext(node, node + ":7000", fleet.keys(), fleet.store(), clock::nanos, clock,
        peer -> true, MembershipConfig.DEFAULT, () -> new UUID(0, 0), Journal.OFF);
    ProcessState process = ProcessState.NEW;
    for (ProtocolAction action : actions) {
      StepOutcome outcome = action.perform(context, process, null);
      if (!(outcome instanceof StepOutcome.Performed)) {
        throw new IllegalStateException(action.name() + " of " + node + " ends with " + outcome);
      }
      process = outcome.process();
    }
    fleet.history().sampleViews(); // Records the changes before the store's log drops them.
  }

  private static List<NodeId> nodes(List<ScriptedMember> members) {
    return members.stream().map(ScriptedMember::node).toList();
  }
}
