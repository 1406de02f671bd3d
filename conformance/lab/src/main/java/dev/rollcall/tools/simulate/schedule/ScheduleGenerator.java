package dev.rollcall.tools.simulate.schedule;

import static dev.rollcall.MembershipConfig.DEFAULT;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.CREATE_PARTITION;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.DEACTIVATE_ACTOR;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.DRIFT_CLOCK;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.HEAL_PARTITION;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.HEAL_STORE;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.NODE_CRASH;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.NODE_JOIN;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.NODE_RESUME;
import static dev.rollcall.tools.simulate.schedule.ScheduledAction.NODE_START;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.cluster.BuilderOption;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import dev.rollcall.tools.simulate.cluster.UnreadableKeys;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates random schedules, deterministically from a seed. Each fault affects one, some or all nodes, and ends
 * immediately, later or never. Immutable and thread-safe.
 */
public final class ScheduleGenerator {
  /** The default relative frequency of each fault and request. Actions that only end a fault are not listed. */
  public static final Map<ScheduledAction, Double> RATES = Stream.of(ScheduledAction.values())
      .filter(action -> action.rate() > 0)
      .collect(Collectors.toUnmodifiableMap(action -> action, ScheduledAction::rate));

  /** These actions appear in random schedules only if the caller gives them a rate. */
  public static final Set<ScheduledAction> OPT_IN = Set.of(ScheduledAction.CAMPAIGN, ScheduledAction.PRIMARY_RESIGN,
      ScheduledAction.STEP_CLOCK, ScheduledAction.NODE_CLOSE);

  /**
   * The relative frequencies of API calls and callback faults. These are drawn after the other faults, so that they
   * can be placed just before those.
   */
  private static final Map<ScheduledAction, Double> APPLICATION_RATES = Map.of(ScheduledAction.CALL_API, 5.0,
      ScheduledAction.SLOW_CALLBACKS, 1.0, ScheduledAction.FAIL_CALLBACKS, 1.0, ScheduledAction.REENTER_CALLBACKS, 1.0,
      ScheduledAction.HANG_STARTS, 1.0, ScheduledAction.FAIL_WORKERS, 1.0);

  /** {@link #RATES} plus random API calls, faulty callbacks, and requests for each {@link RequestedAction}. */
  public static final Map<ScheduledAction, Double> WITH_APPLICATIONS = Stream
      .of(RATES, APPLICATION_RATES, Map.of(ScheduledAction.REQUEST, 1.0))
      .flatMap(rates -> rates.entrySet().stream())
      .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private static final List<Caller> CALLERS = List.of(Caller.values());
  private static final int MAX_FAULTS_PER_MINUTE = 8;
  /** How often each action is requested if {@link ScheduledAction#REQUEST} has the rate 1. */
  private static final int REQUESTS_PER_MINUTE = 2;
  private static final int MAX_UNREADABLE_KINDS = 6;
  /** The maximum drift of one clock, chosen so that no pair of clocks exceeds the default {@code maxDrift}. */
  private static final double DRIFT = 0.004;

  private final int nodes;
  private final Duration lasts;
  private final Map<ScheduledAction, Double> rates;
  private final Map<ScheduledAction, Double> applicationRates;
  private final List<RequestedAction> requested;
  private final long requestsPerAction;

  /** @param rates relative frequencies like {@link #RATES}; an action without a rate is never drawn */
  public ScheduleGenerator(int nodes, Duration lasts, Map<ScheduledAction, Double> rates) {
    this(nodes, lasts, rates, Protocol.standard());
  }

  /** Creates a generator that draws the requests of the given protocol. */
  public ScheduleGenerator(int nodes, Duration lasts, Map<ScheduledAction, Double> rates, Protocol protocol) {
    this.nodes = nodes;
    this.lasts = lasts;
    this.rates = new EnumMap<>(rates);
    this.rates.values().removeIf(rate -> rate == 0);
    this.applicationRates = new TreeMap<>(this.rates);
    this.applicationRates.keySet().retainAll(ScheduledAction.OF_APPLICATIONS);
    this.rates.keySet().removeAll(ScheduledAction.OF_APPLICATIONS);
    this.rates.remove(ScheduledAction.REQUEST);
    this.requested = ActionRequest.actionsOf(protocol);
    this.requestsPerAction =
        (long) Math
            .ceil(rates.getOrDefault(ScheduledAction.REQUEST, 0.0) * REQUESTS_PER_MINUTE * lasts.toSeconds() / 60);
  }

  public Schedule generate(long seed) {
    Draw draw = new Draw(seed);
    int votes = 1 + draw.random.nextInt(Math.min(2, nodes));
    boolean probes = draw.random.nextInt(4) > 0;
    int max = Math.max(1, (int) (MAX_FAULTS_PER_MINUTE * lasts.toSeconds() / 60));
    for (int left = 1 + max / 8 + draw.random.nextInt(max); left > 0 && !rates.isEmpty(); left--) {
      draw.fault(draw.time(lasts), rates);
    }
    if (rates.containsKey(NODE_CRASH) && draw.random.nextBoolean()) {
      draw.lastCrash();
    }
    List<Entry> faults = List.copyOf(draw.entries);
    for (int left = 1 + max / 4; left > 0 && !applicationRates.isEmpty(); left--) {
      draw.fault(draw.near(faults), applicationRates);
    }
    Schedule schedule = new Schedule(seed, nodes, DEFAULT.withVotes(votes), probes, lasts, draw.entries)
        .withDefaults(defaults(seed)).withoutHiddenSuspensions();
    return withLatency(withRequests(schedule, draw.random));
  }

  /** Requests are drawn after all other entries, so that a new action changes none of those. */
  private Schedule withRequests(Schedule schedule, SplittableRandom random) {
    RandomRequests requests = new RandomRequests(schedule, random, !applicationRates.isEmpty());
    List<Entry> entries = new ArrayList<>(schedule.entries());
    for (RequestedAction action : requested) {
      for (long left = requestsPerAction; left > 0; left--) {
        entries.addAll(requests.draw(action));
      }
    }
    return schedule.with(entries);
  }

  /** Draws the options that members leave at their defaults. Those through which the checks see a member are rare. */
  static List<BuilderOption> defaults(long seed) {
    SplittableRandom random = new SplittableRandom(seed).split().split();
    return Stream.of(BuilderOption.values()).filter(option -> random.nextDouble() < switch (option) {
      case LEAVE_ON_CLOSE -> 0.75;
      case HOSTS_ACTORS, ADDRESS -> 0.5;
      case DRAIN -> 0.25;
      case LISTENER, METRICS -> 0.1;
    }).toList();
  }

  /**
   * Adds random link latencies that still allow lease renewal. Of eight schedules, two have none, one has slow read
   * versions, three have equal links and two have unequal ones.
   */
  public static Schedule withLatency(Schedule schedule) {
    SplittableRandom random = new SplittableRandom(~schedule.seed());
    long lease = schedule.entries().stream().filter(entry -> entry.action() == NODE_START && entry.time() != null)
        .mapToLong(entry -> entry.time().toNanos()).reduce(schedule.config().leaseDuration().toNanos(), Math::min);
    int kind = random.nextInt(8);
    Duration readVersion = Duration.ofNanos(kind == 2 ? random.nextLong(lease * 27 / 100) : 0);
    double range = 5000.0 / (kind == 2 ? 200 : 12);
    return schedule.withLinks(kind < 2 ? Schedule.NO_LATENCY : random.doubles(kind < 6 ? 1 : schedule.nodes())
        .mapToObj(x -> Duration.ofNanos((long) (lease / 5000.0 * StrictMath.pow(range, x * x))))
        .map(roundTrip -> new Latency(roundTrip, readVersion)).toList());
  }

  /** Returns the schedule entries for one random fault that begins at the given time, if any fault has a rate. */
  List<Entry> randomFault(SplittableRandom random, Duration near) {
    if (rates.isEmpty() && applicationRates.isEmpty()) {
      return List.of();
    }
    Draw draw = new Draw(random.nextLong());
    draw.fault(near, rates.isEmpty() || (!applicationRates.isEmpty() && random.nextInt(4) == 0) ? applicationRates
        : rates);
    return draw.entries;
  }

  private final class Draw {
    private final SplittableRandom random;
    private final List<Entry> entries = new ArrayList<>();
    private Duration latest = Duration.ZERO;
    /** The node ids currently in use. A replacement node takes the place of a crashed one. */
    private final List<NodeId> current = new ArrayList<>();
    private int named;

    Draw(long seed) {
      random = new SplittableRandom(seed);
      while (named < nodes) {
        current.add(newNode());
      }
    }

    /** Draws a fault's start time, which is often shortly after the previous one so that faults overlap. */
    Duration time(Duration max) {
      Duration soon = latest.plus(upTo(Duration.ofSeconds(20)));
      latest = random.nextBoolean() && soon.compareTo(max) < 0 ? soon : upTo(max);
      return latest;
    }

    /**
     * Picks a random time for API calls. In half of the cases it lies just before one of the given faults, so that the
     * fault hits calls in flight.
     */
    Duration near(List<Entry> others) {
      if (others.isEmpty() || random.nextBoolean()) {
        return time(lasts);
      }
      Duration before = others.get(random.nextInt(others.size())).at().minus(upTo(Duration.ofSeconds(5)));
      return before.isNegative() ? Duration.ZERO : before;
    }

    private Duration upTo(Duration max) {
      return Duration.ofMillis(random.nextLong(Math.max(1, max.toMillis())));
    }

    /** Picks a random end time for a fault. Most faults last less than a lease or more than the failure timeout. */
    private Duration later(Duration at) {
      int[] seconds = {1, 10, 20, 60};
      return at.plus(upTo(Duration.ofSeconds(seconds[random.nextInt(seconds.length)])));
    }

    private void add(Duration at, ScheduledAction action, List<NodeId> of, Object argument) {
      entries.add(new Entry(at, action, of, argument));
    }

    void fault(Duration at, Map<ScheduledAction, Double> among) {
      ScheduledAction action = action(among);
      List<NodeId> of = some();
      switch (action) {
        case NODE_START -> rollingRestart(at);
        case NODE_CRASH -> crash(at, of);
        case NODE_PAUSE, NODE_SUSPEND -> stop(at, action, of);
        case NODE_START_ELSEWHERE -> startElsewhere(at);
        case CREATE_PARTITION, CREATE_ONE_WAY_PARTITION -> partition(at, action, of);
        case DRIFT_CLOCK -> add(at, action, of, (random.nextDouble() * 2 - 1) * DRIFT);
        case STEP_CLOCK -> {
          Duration offset = later(Duration.ZERO);
          add(at, action, of, random.nextBoolean() ? offset : offset.negated());
          add(later(at), action, of, offset.negated());
        }
        case NODE_CLOSE -> close(at, of);
        case NODE_LEAVE -> {
          add(at, action, of, null);
          add(later(at), random.nextBoolean() ? NODE_JOIN : NODE_CRASH, last(), null);
          add(later(at), NODE_START, last(), null);
        }
        case ACTIVATE_ACTOR -> {
          ActorId actor = ActorId.of("actor" + (1 + random.nextInt(nodes + 1)));
          add(at, action, one(), actor);
          if (random.nextInt(4) == 0) {
            Duration end = later(at);
            add(end, DEACTIVATE_ACTOR, last(), actor);
            add(end.plusSeconds(1), ScheduledAction.PLACE_ACTOR, last(), actor);
          }
        }
        case CAMPAIGN -> campaign(at, of);
        case PRIMARY_RESIGN -> add(at, action, List.of(), null);
        case CALL_API -> add(at, action, of, 1 + random.nextInt(12));
        case SLOW_CALLBACKS, FAIL_CALLBACKS, REENTER_CALLBACKS, HANG_STARTS, FAIL_WORKERS ->
            callbackFault(at, action, of);
        case SLOW_READ_VERSION -> storeFault(at, action, random.nextBoolean() ? List.of() : one());
        case FAIL_READS, HANG_READS -> unreadableKeys(at, action, random.nextBoolean() ? List.of() : of);
        default -> storeFault(at, action, of);
      }
    }

    /** Closes the members, in one of three cases twice, and restarts them. Most callers need an application. */
    private void close(Duration begin, List<NodeId> of) {
      Duration at = begin;
      for (int calls = random.nextInt(3) == 0 ? 2 : 1; calls > 0; calls--) {
        if (applicationRates.isEmpty() || random.nextInt(4) == 0) {
          add(at, ScheduledAction.NODE_CLOSE, of, null);
        } else {
          add(at, ScheduledAction.CLOSE_FROM, of, CALLERS.get(random.nextInt(CALLERS.size())));
        }
        at = at.plus(upTo(Duration.ofMillis(200)));
      }
      add(later(at), NODE_START, of, null);
    }

    /**
     * Schedules the nodes to campaign in a random election. With probability 1/3 they later resign, and then with
     * probability 1/2 they campaign again.
     */
    private void campaign(Duration at, List<NodeId> of) {
      ActorId election = ActorId.of("election" + (1 + random.nextInt(3)));
      add(at, ScheduledAction.CAMPAIGN, of, election);
      if (random.nextInt(3) == 0) {
        Duration end = later(at);
        add(end, ScheduledAction.RESIGN, last(), election);
        if (random.nextBoolean()) {
          add(later(end), ScheduledAction.CAMPAIGN, last(), election);
        }
      }
    }

    private ScheduledAction action(Map<ScheduledAction, Double> among) {
      double left = random.nextDouble() * among.values().stream().mapToDouble(rate -> rate).sum();
      ScheduledAction drawn = null;
      for (Map.Entry<ScheduledAction, Double> rate : among.entrySet()) {
        if (left >= 0) {
          drawn = rate.getKey();
        }
        left -= rate.getValue();
      }
      return drawn;
    }

    private List<NodeId> one() {
      return List.of(current.get(random.nextInt(current.size())));
    }

    private NodeId newNode() {
      return NodeId.of("n" + ++named);
    }

    private List<NodeId> last() {
      return entries.getLast().nodes();
    }

    /** Draws one node, several nodes, or the empty list, which means all nodes. */
    private List<NodeId> some() {
      int kind = random.nextInt(6);
      if (kind == 0) {
        return List.of();
      }
      List<NodeId> some = new ArrayList<>(one());
      for (int i = 0; i < current.size() && kind < 3; i++) {
        if (random.nextBoolean() && !some.contains(current.get(i))) {
          some.add(current.get(i));
        }
      }
      return List.copyOf(some);
    }

    /** Adds a crash, after which the processes restart, are replaced under new ids, or stay down. */
    private void crash(Duration at, List<NodeId> of) {
      add(at, NODE_CRASH, of, null);
      int kind = random.nextInt(8);
      if (kind == 0) {
        add(later(at), NODE_START, replace(of), null);
      } else if (kind > 1) {
        add(random.nextBoolean() ? at.plusMillis(random.nextInt(50)) : later(at), NODE_START,
            of.size() > 1 && random.nextBoolean() ? of.subList(1, of.size()) : of, null);
      }
    }

    /** Crashes a random number of nodes at the end. This can leave a few survivors to detect many failures. */
    private void lastCrash() {
      List<NodeId> of = new ArrayList<>(current);
      for (int survivors = random.nextInt(current.size()); survivors > 0; survivors--) {
        of.remove(random.nextInt(of.size()));
      }
      add(lasts.minusMillis(1), NODE_CRASH, of, null);
    }

    /** Replaces the given nodes with new ones, and returns the new ids. An empty list means all nodes. */
    private List<NodeId> replace(List<NodeId> of) {
      List<NodeId> replaced = of.isEmpty() ? List.copyOf(current) : of;
      current.removeAll(replaced);
      List<NodeId> replacing = replaced.stream().map(node -> newNode()).toList();
      current.addAll(replacing);
      return replacing;
    }

    /** Restarts all nodes one at a time, sometimes with a different lease duration. */
    private void rollingRestart(Duration begin) {
      Duration lease = random.nextBoolean() ? null : Duration.ofSeconds(5 + random.nextInt(11));
      Duration at = begin;
      for (NodeId node : current) {
        add(at, random.nextBoolean() ? NODE_CRASH : ScheduledAction.NODE_LEAVE, List.of(node), null);
        at = at.plusSeconds(1 + random.nextInt(10));
        add(at, NODE_CRASH, last(), null);
        add(at, NODE_START, last(), lease);
      }
    }

    /** Starts a second process of a node while the first is paused or cut off from the store. */
    private void startElsewhere(Duration at) {
      boolean pause = random.nextBoolean();
      add(at, pause ? ScheduledAction.NODE_PAUSE : ScheduledAction.CUT_STORE, one(), null);
      add(later(at), ScheduledAction.NODE_START_ELSEWHERE, last(), null);
      add(later(at), pause ? NODE_RESUME : HEAL_STORE, last(), null);
    }

    private void stop(Duration at, ScheduledAction action, List<NodeId> of) {
      boolean inCall = action == ScheduledAction.NODE_PAUSE && random.nextBoolean();
      add(at, action, of, inCall ? 1 + random.nextInt(12) : null);
      add(later(at), NODE_RESUME, of, null);
    }

    /** Adds a network partition and its end. One in four partitions flaps. */
    private void partition(Duration begin, ScheduledAction action, List<NodeId> of) {
      List<NodeId> peers = random.nextBoolean() ? null : one();
      Duration at = begin;
      for (int times = random.nextInt(4) == 0 ? 5 : 1; times > 0; times--) {
        add(at, action, of, peers);
        at = later(at);
        add(at, HEAL_PARTITION, of, peers);
        at = later(at);
      }
    }

    /**
     * Adds a callback fault, and API calls to trigger it. A slow callback may outlast the lease or the drain timeout.
     */
    private void callbackFault(Duration at, ScheduledAction action, List<NodeId> of) {
      add(at, action, of, action == ScheduledAction.SLOW_CALLBACKS
          ? Duration.ofSeconds(List.of(1, 20, 150).get(random.nextInt(3)))
          : action == ScheduledAction.HANG_STARTS ? Duration.ofSeconds(20 + random.nextInt(130)) : (Object) 0.5);
      add(at, ScheduledAction.CALL_API, of, 1 + random.nextInt(12));
      add(later(at), ScheduledAction.HEAL_CALLBACKS, of, null);
    }

    /** Makes one kind of key unreadable, or several, as if they shared a storage server. */
    private void unreadableKeys(Duration at, ScheduledAction action, List<NodeId> of) {
      List<String> kinds = List.copyOf(UnreadableKeys.KINDS.keySet());
      int count = random.nextBoolean() ? 1 : 2 + random.nextInt(MAX_UNREADABLE_KINDS - 1);
      random.ints(0, kinds.size()).distinct().limit(count).forEach(kind -> add(at, action, of, kinds.get(kind)));
      add(later(at), HEAL_STORE, of, null);
    }

    private void storeFault(Duration at, ScheduledAction action, List<NodeId> of) {
      Object argument = action.argument().isEmpty() ? null
          : action == ScheduledAction.SLOW_READ_VERSION ? Duration.ofMillis(1 + random.nextInt(5000))
              : action == ScheduledAction.SLOW_STORE
                  ? Duration.ofMillis(1 + random.nextInt(random.nextBoolean() ? 50 : 2000))
                  : (Object) List.of(0.1, 0.5, 1.0).get(random.nextInt(3));
      add(at, action, of, argument);
      add(later(at), HEAL_STORE, of, null);
    }
  }
}
