package dev.rollcall.tools.simulate.schedule;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.cluster.InjectedFault;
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

/**
 * The action of a {@link Schedule} entry: a fault, the end of a fault, or an application's request. Actions that exist
 * in the specification have the same name there. {@code docs/formats.md} describes each one.
 */
public enum ScheduledAction {
  NODE_START(1, Argument.LEASE),
  NODE_START_ELSEWHERE(1),
  NODE_CRASH(3),
  NODE_PAUSE(5, Argument.CALL),
  NODE_SUSPEND(1),
  NODE_RESUME(0),
  CUT_STORE(3),
  SLOW_STORE(3, Argument.LATENCY),
  SLOW_READ_VERSION(1, Argument.LATENCY),
  CONFLICT_COMMITS(1, Argument.RATE),
  UNKNOWN_COMMITTED(1, Argument.RATE),
  UNKNOWN_NOT_COMMITTED(0.5, Argument.RATE),
  UNKNOWN_COMMITTED_LATER(1, Argument.RATE),
  LOSE_WATCHES(0.3, Argument.RATE),
  DELAY_WATCHES(0.3, Argument.RATE),
  FIRE_WATCHES(0.3, Argument.RATE),
  FAIL_WATCHES(0.3, Argument.RATE),
  LOSE_COMMITS(0, Argument.TIME),
  HEAL_STORE(0),
  CREATE_PARTITION(2, Argument.PEERS),
  CREATE_ONE_WAY_PARTITION(1, Argument.PEERS),
  HEAL_PARTITION(0, Argument.PEERS),
  DRIFT_CLOCK(0.5, Argument.DRIFT),
  STEP_CLOCK(0, Argument.OFFSET),
  NODE_CLOSE(0),
  NODE_JOIN(0),
  NODE_LEAVE(2),
  ACTIVATE_ACTOR(5, Argument.ACTOR),
  DEACTIVATE_ACTOR(0, Argument.ACTOR),
  PLACE_ACTOR(0, Argument.ACTOR),
  CAMPAIGN(0, Argument.ELECTION),
  RESIGN(0, Argument.ELECTION),
  PRIMARY_RESIGN(0),
  REQUEST(0, Argument.REQUEST),
  CALL_API(0, Argument.CALLS),
  SLOW_CALLBACKS(0, Argument.TIME),
  FAIL_CALLBACKS(0, Argument.RATE),
  REENTER_CALLBACKS(0, Argument.RATE),
  HANG_STARTS(0, Argument.TIME),
  HANG_DRAINS(0, Argument.TIME),
  FAIL_WORKERS(0, Argument.RATE),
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
    return argument == Argument.RATE || this == SLOW_STORE || this == SLOW_CALLBACKS || this == HANG_STARTS
        || this == HANG_DRAINS || (this == NODE_PAUSE && entry.argument() != null);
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
    /** The nodes on the other side of a partition; by default all other nodes. */
    PEERS("a list of nodes, such as [\"n1\"]", true, Argument::nodes),
    /** How much faster than real time the clocks run; 0.01 is one percent. */
    DRIFT("a number from -0.9 to 10", false, json -> number(json, -0.9, 10)),
    /** How far the wall clock jumps; back if negative. */
    OFFSET("a duration from -PT24H to PT24H", false, json -> duration(json, Duration.ofDays(-1), Duration.ofDays(1))),
    REQUEST("an action that is taken on request, such as PrimaryResign, and then its target node if it has one", false,
        json -> ActionRequest.parse(text(json), Protocol.standard())),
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
      return checked(json, json.isNumber() && json.doubleValue() >= min && json.doubleValue() <= max).doubleValue();
    }

    /** Parses a list of node names of the form n1, n2 and so on. */
    static List<NodeId> nodes(JsonNode json) {
      List<NodeId> nodes = new ArrayList<>();
      for (JsonNode node : checked(json, json.isArray())) {
        nodes.add(NodeId.of(checked(node, text(node).matches("n[1-9]\\d{0,2}")).textValue()));
      }
      return nodes;
    }

    private static String text(JsonNode json) {
      return checked(json, json.isTextual()).textValue();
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
