package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import dev.rollcall.tools.simulate.cluster.InjectedFault;
import dev.rollcall.tools.simulate.cluster.UnreadableKeys;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The action of a {@link Schedule} entry: a fault, the end of a fault, or an application's request. Actions that exist
 * in the specification have the same name there. A schedule file spells {@link #NODE_CRASH} as {@code NodeCrash}.
 *
 * <p>Each constant gives its default rate in random schedules, and its {@code Argument}, whose name in lower case is
 * the extra field of the entry. A schedule that uses {@link #CALL_API} or a later action also runs a simulated
 * application in each process. {@link ScheduleGenerator#WITH_APPLICATIONS} adds the default rates of those actions.
 */
public enum ScheduledAction {
  /** Starts the process, unless it is running. */
  NODE_START(1, Argument.LEASE),
  /** Starts a second process of the node while the old one is paused or cut off from the store. */
  NODE_START_ELSEWHERE(1),
  /** Kills the process. */
  NODE_CRASH(3),
  /** Pauses the process. Its clock keeps running. */
  NODE_PAUSE(5, Argument.CALL),
  /** Suspends the machine, including its monotonic clock. */
  NODE_SUSPEND(1),
  /** Resumes the process or machine. */
  NODE_RESUME(0),
  /** Cuts the node off from the store. */
  CUT_STORE(3),
  /** Delays store calls by up to the given latency. */
  SLOW_STORE(3, Argument.LATENCY),
  /** Delays each read version by the given latency, as a saturated FoundationDB does. */
  SLOW_READ_VERSION(1, Argument.LATENCY),
  /** Makes commits conflict. */
  CONFLICT_COMMITS(1, Argument.RATE),
  /** Gives commits an unknown outcome, and applies them. */
  UNKNOWN_COMMITTED(1, Argument.RATE),
  /** Gives commits an unknown outcome, and does not apply them. */
  UNKNOWN_NOT_COMMITTED(0.5, Argument.RATE),
  /** Gives commits an unknown outcome, and applies them later. */
  UNKNOWN_COMMITTED_LATER(1, Argument.RATE),
  /** Makes watches miss a change. */
  LOSE_WATCHES(0.3, Argument.RATE),
  /** Makes watches fire late. */
  DELAY_WATCHES(0.3, Argument.RATE),
  /** Makes watches fire spuriously. */
  FIRE_WATCHES(0.3, Argument.RATE),
  /** Makes watches fail. */
  FAIL_WATCHES(0.3, Argument.RATE),
  /** Makes reads of one kind of key fail at once. Other keys stay readable, and all can be written. */
  FAIL_READS(1, Argument.KEYS),
  /** Makes reads of one kind of key hang until their transaction times out, as when its storage server is down. */
  HANG_READS(1, Argument.KEYS),
  /**
   * After the given time, rolls the store back to its contents at this entry. Safety checks are then suspended until
   * the cluster has recovered.
   */
  LOSE_COMMITS(0, Argument.TIME),
  /** Ends all faults between the node and the store, including slow calls and conflicts. */
  HEAL_STORE(0),
  /** Cuts the links between the nodes and the peers, in both directions. */
  CREATE_PARTITION(2, Argument.PEERS),
  /** Cuts the links from the nodes to the peers. */
  CREATE_ONE_WAY_PARTITION(1, Argument.PEERS),
  /** Restores the links between the nodes and the peers. */
  HEAL_PARTITION(0, Argument.PEERS),
  /** Makes the machine's clocks run faster or slower. */
  DRIFT_CLOCK(0.5, Argument.DRIFT),
  /** Sets the machine's wall clock forward or back. */
  STEP_CLOCK(0, Argument.OFFSET),
  /** Closes the member on an ordinary thread. The process exits when the call returns. */
  NODE_CLOSE(0),
  /** Asks the member to join again. */
  NODE_JOIN(0),
  /** Asks the member to leave. */
  NODE_LEAVE(2),
  /** Asks the member to run the actor. */
  ACTIVATE_ACTOR(5, Argument.ACTOR),
  /** Asks the member to stop the actor. */
  DEACTIVATE_ACTOR(0, Argument.ACTOR),
  /** Asks the member to place the actor on any node. */
  PLACE_ACTOR(0, Argument.ACTOR),
  /** Campaigns in the election. */
  CAMPAIGN(0, Argument.ELECTION),
  /** Resigns from the election. */
  RESIGN(0, Argument.ELECTION),
  /** Asks the primary to resign. */
  PRIMARY_RESIGN(0),
  /**
   * Asks the member to take any {@code RequestedAction}. A refusal is ignored. The rate does not compete with other
   * rates: at 1, which {@code simulate} uses by default, each such action is requested twice a minute.
   */
  REQUEST(0, Argument.REQUEST),
  /**
   * Makes random calls on a few actors and elections, and cancels some of them. Random processes then make the same
   * number of lock requests. The run's timeline lists each call.
   */
  CALL_API(0, Argument.CALLS),
  /** Makes callbacks take up to the given time. */
  SLOW_CALLBACKS(0, Argument.TIME),
  /** Makes callbacks throw. */
  FAIL_CALLBACKS(0, Argument.RATE),
  /** Makes callbacks call the member and wait for the future. */
  REENTER_CALLBACKS(0, Argument.RATE),
  /** Blocks the start of each actor for the given time. */
  HANG_STARTS(0, Argument.TIME),
  /** Blocks the application's drain hook for the given time. */
  HANG_DRAINS(0, Argument.TIME),
  /** Makes actors' workers report a failure, immediately or within 30 s. */
  FAIL_WORKERS(0, Argument.RATE),
  /** Closes the member from a callback, a job, a stage or a lock's holder. The process exits once it has stopped. */
  CLOSE_FROM(0, Argument.CALLER),
  /** Ends the faults of callbacks and workers. */
  HEAL_CALLBACKS(0);

  /** The actions that work only if each process runs a simulated application. */
  static final Set<ScheduledAction> OF_APPLICATIONS =
      Collections.unmodifiableSet(EnumSet.range(CALL_API, HEAL_CALLBACKS));

  private final String specName =
      Stream.of(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
          .collect(Collectors.joining());
  private final double rate;
  private final Argument argument;

  ScheduledAction(double rate) {
    this(rate, null);
  }

  ScheduledAction(double rate, Argument argument) {
    this.rate = rate;
    this.argument = argument;
  }

  /** Returns the action that activates the fault. They have the same name. */
  static ScheduledAction of(InjectedFault fault) {
    return valueOf(fault.name());
  }

  /** @throws IllegalArgumentException if this action activates no {@link InjectedFault} */
  public InjectedFault fault() {
    return InjectedFault.valueOf(name());
  }

  /** Returns the action's default relative frequency in random schedules, or 0 if it is not drawn by default. */
  double rate() {
    return rate;
  }

  /** Returns the kind of argument that the action takes in addition to its nodes. */
  Optional<Argument> argument() {
    return Optional.ofNullable(argument);
  }

  /**
   * Returns whether the fault is counted each time it hits a store call or callback. Other faults are counted when
   * their schedule entry is applied.
   */
  boolean isCountedOnInjection(Schedule.Entry entry) {
    return argument == Argument.RATE || argument == Argument.KEYS || this == SLOW_STORE || this == SLOW_CALLBACKS
        || this == HANG_STARTS || this == HANG_DRAINS || this == CLOSE_FROM
        || (this == NODE_PAUSE && entry.argument() != null);
  }

  @Override
  public String toString() {
    return specName;
  }

  /** A kind of action argument, with its format in schedule files. */
  enum Argument {
    /** The lease duration of the started processes; optional. */
    LEASE("a duration from PT0.1S to PT1H", true, json -> duration(json, Duration.ofMillis(100), Duration.ofHours(1))),
    /** An optional number n, which makes the process pause just before its n-th store call from now. */
    CALL("a whole number from 1 to 1000", true, json -> (int) number(json, 1, 1000)),
    /** The maximum delay of a store call, or the delay of a read version. */
    LATENCY("a duration from PT0.001S to PT1M", false,
        json -> duration(json, Duration.ofMillis(1), Duration.ofMinutes(1))),
    /** How many calls the application makes. */
    CALLS("a whole number from 1 to 1000", false, json -> (int) number(json, 1, 1000)),
    /** The maximum duration of a slow callback, how long a start or a drain hangs, or the span of lost commits. */
    TIME("a duration from PT0.001S to PT1H", false, json -> duration(json, Duration.ofMillis(1), Duration.ofHours(1))),
    /** The fraction of commits, watches, callbacks or workers that the fault affects. */
    RATE("a number from 0 to 1", false, json -> number(json, 0, 1)),
    /** The kind of key that cannot be read, as named in docs/formats.md: "arrivals" or "elections/waiters". */
    KEYS("one of " + String.join(", ", UnreadableKeys.KINDS.keySet()), false,
        json -> text(checked(json, UnreadableKeys.KINDS.containsKey(text(json))))),
    /** The nodes on the other side of a partition; by default all other nodes. */
    PEERS("a list of nodes, such as [\"n1\"]", true, Argument::nodes),
    /** How much faster than real time the clocks run; 0.01 is one percent. */
    DRIFT("a number from -0.9 to 10", false, json -> number(json, -0.9, 10)),
    /** How far the wall clock jumps; back if negative. */
    OFFSET("a duration from -PT24H to PT24H", false, json -> duration(json, Duration.ofDays(-1), Duration.ofDays(1))),
    REQUEST("an action that is taken on request, such as PrimaryResign, and then its target node if it has one", false,
        json -> ActionRequest.parse(text(json), Protocol.standard())),
    /** The code that calls {@code close()}. */
    CALLER("one of " + List.of(Caller.values()), false, json -> constant(json, Caller.values())),
    ACTOR("the name of an actor", false, json -> ActorId.of(text(json))),
    ELECTION("the name of an election", false, json -> ActorId.of(text(json)));

    private final String range;
    private final boolean optional;
    private final Function<JsonNode, Object> reader;

    Argument(String range, boolean optional, Function<JsonNode, Object> reader) {
      this.range = range;
      this.optional = optional;
      this.reader = reader;
    }

    boolean isOptional() {
      return optional;
    }

    /** Describes the valid values, for error messages. */
    String range() {
      return range;
    }

    /** @throws IllegalArgumentException if the JSON value is not valid for this argument */
    Object read(JsonNode json) {
      return reader.apply(json);
    }

    /** @throws DateTimeException if the text is not an ISO-8601 duration */
    static Duration duration(JsonNode json, Duration min, Duration max) {
      Duration duration = Duration.parse(text(json));
      checked(json, duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0);
      return duration;
    }

    static double number(JsonNode json, double min, double max) {
      double number = json.doubleValue(Double.NaN); // NaN if it is not a number, or too large for a double.
      checked(json, number >= min && number <= max);
      return number;
    }

    /** Parses a list of node names of the form n1, n2 and so on. */
    static List<NodeId> nodes(JsonNode json) {
      List<NodeId> nodes = new ArrayList<>();
      for (JsonNode node : checked(json, json.isArray())) {
        nodes.add(NodeId.of(checked(node, text(node).matches("n[1-9]\\d{0,2}")).stringValue()));
      }
      return nodes;
    }

    /** Returns the constant whose {@code toString} is the text. */
    static <T> T constant(JsonNode json, T[] constants) {
      return Stream.of(constants).filter(each -> each.toString().equals(text(json))).findFirst()
          .orElseThrow(IllegalArgumentException::new);
    }

    private static String text(JsonNode json) {
      return checked(json, json.isString()).stringValue();
    }

    /** @throws IllegalArgumentException if the condition is false */
    static JsonNode checked(JsonNode json, boolean holds) {
      if (!holds) {
        throw new IllegalArgumentException();
      }
      return json;
    }

    /** Returns the argument's field name in schedule files. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
