package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.Tags;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.DelayedStore;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A cluster in virtual time that models production's thread pools and the network latency to the store. */
final class NetworkedCluster implements AutoCloseable {
  static final Duration LEASE = Duration.ofSeconds(3);
  private static final int POOL_SIZE = 4;

  final List<Member> members = new ArrayList<>();
  /** How long each step took, by action and result. */
  final Map<String, List<Duration>> steps = new TreeMap<>();
  Latency latency = Latency.NONE;
  Journal journal = Journal.OFF;
  MembershipConfig config = MembershipConfig.builder().leaseDuration(LEASE).build();
  PlacementStrategy placement = new LeastLoaded();
  List<ActorId> requiredActors = List.of();
  long transactions;
  /** The total time that all members have spent waiting for the store. */
  Duration waited = Duration.ZERO;

  private final VirtualTime time = new VirtualTime();
  private final MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, time::nowNanos);
  private final SplittableRandom random;

  NetworkedCluster(long seed) {
    this.random = new SplittableRandom(seed);
    time.allowSleep();
  }

  /** Makes the placement of an actor unreadable. */
  void damage(ActorId actor) {
    try (Transaction transaction = store.begin()) {
      transaction.set(new Keys("test").actors().placement(actor), Bytes.utf8("?"));
      transaction.tryCommit();
    }
  }

  /** Starts members one after another, and waits until they are idle. */
  void start(int count) {
    for (int i = 0; i < count; i++) {
      Member member = new Member(NodeId.of("n" + (10 + members.size())));
      members.add(member);
      until(member.ask(member.driver::join)::isDone);
      pass(anyUpTo(LEASE.dividedBy(4)));
    }
    pass(LEASE.multipliedBy(3));
  }

  void roundTrip(Duration roundTrip) {
    latency = new Latency(roundTrip, Duration.ZERO);
  }

  Duration anyUpTo(Duration max) {
    return Duration.ofNanos(random.nextLong(max.toNanos()));
  }

  void pass(Duration duration) {
    time.pass(duration);
  }

  /** Advances time in steps of a tenth of a round trip until the condition holds, and returns the elapsed time. */
  Duration until(BooleanSupplier condition) {
    Duration began = time.now();
    Duration step = latency.roundTrip().isZero() ? Duration.ofMillis(5) : latency.roundTrip().dividedBy(10);
    while (!condition.getAsBoolean()) {
      assertThat(time.now().minus(began)).as("the wait").isLessThan(config.leaseDuration().multipliedBy(20));
      time.pass(step);
    }
    return time.now().minus(began);
  }

  double roundTrips(Duration duration) {
    return (double) duration.toNanos() / latency.roundTrip().toNanos();
  }

  Stream<Member> living() {
    return members.stream().filter(member -> !member.isDead);
  }

  /** Crashes all members, and advances time so that threads waiting for a read version or a reply can finish. */
  @Override
  public void close() {
    members.forEach(Member::crash);
    pass(config.leaseDuration().multipliedBy(10));
  }

  /** A simulated process. This class also implements the process's store connection, timer and metrics. */
  final class Member implements Store, DelayedStore.Timer, MemberMetrics {
    final MemberDriver driver;
    final Set<ActorId> open = new HashSet<>();
    final List<Duration> heartbeats = new ArrayList<>();
    int leasesLost;
    int elected;
    int begun;

    /** The latency of this member's link; null for that of the cluster. */
    Latency ownLatency;

    /** Selects the range reads that time out on this member's link. */
    Predicate<KeyRange> timesOut = range -> false;

    private final NodeContext context;
    private final DelayedStore link = new DelayedStore(store, () -> ownLatency != null ? ownLatency : latency, this);
    private final Executor own = pool(1);
    private long runGeneration;
    private long timerGeneration;
    private boolean isDead;

    Member(NodeId node) {
      context = new NodeContext(node, "", Tags.NONE, new Keys("test"), this, time::nowNanos,
          () -> Instant.EPOCH.plusNanos(time.nowNanos()), peer -> true, config,
          () -> new UUID(random.nextLong(), random.nextLong()), journal);
      MembershipListener listener = new MembershipListener() {
        @Override
        public void leaseLost() {
          leasesLost++;
        }
      };
      Executor workers = pool(POOL_SIZE);
      Executor callbacks = pool(Integer.MAX_VALUE);
      MemberEnvironment environment =
          Environments.withFactory(new MemberEnvironment(listener, ActorListener.SILENT, this, pool(1),
              Optional.empty(), workers,
              purpose -> purpose == Purpose.MOVES || purpose == Purpose.CAMPAIGNS || purpose == Purpose.LOCKS
                  ? pool(POOL_SIZE) : callbacks,
              workers,
              tries -> tries < 10, PeerProbes.NONE, placement, true, () -> CompletableFuture.completedFuture(null),
              random::nextDouble, () -> runIn(0), () -> runTimersIn(0), Optional.empty(),
              new Supervisor(failure -> {}), requiredActors, Optional.empty(), false, false), (actor, fence) -> {
                open.add(actor);
                return () -> open.remove(actor);
              }, callbacks, callbacks);
      driver =
          new MemberDriver(context, Protocol.standard(), ActorActions.STANDARD, MemberSettings.of(config), environment);
    }

    private Executor pool(int threads) {
      Queue<Runnable> queue = new ArrayDeque<>();
      AtomicInteger busy = new AtomicInteger();
      return task -> {
        queue.add(task);
        if (busy.get() < threads) {
          busy.incrementAndGet();
          after(0, () -> {
            while (!isDead && !queue.isEmpty()) {
              queue.remove().run();
            }
            busy.decrementAndGet();
          });
        }
      };
    }

    private void runIn(long nanos) {
      long generation = ++runGeneration;
      after(nanos, () -> own.execute(() -> {
        long wait = generation == runGeneration ? driver.run() : 0;
        if (generation == runGeneration && wait != Long.MAX_VALUE) {
          runIn(wait);
        }
      }));
    }

    private void runTimersIn(long nanos) {
      long generation = ++timerGeneration;
      after(nanos, () -> {
        long wait = generation == timerGeneration && !isDead ? driver.runTimers() : Long.MAX_VALUE;
        if (generation == timerGeneration && wait != Long.MAX_VALUE) {
          runTimersIn(wait);
        }
      });
    }

    /** Makes a request on the member's thread. */
    <T> CompletableFuture<T> ask(Supplier<CompletableFuture<T>> request) {
      CompletableFuture<T> answer = CompletableFuture.supplyAsync(request, own).thenCompose(asked -> asked);
      runIn(0);
      return answer;
    }

    NodeId node() {
      return context.self();
    }

    boolean isPrimary() {
      return driver.process().isPrimary(context.reading());
    }

    void crash() {
      isDead = true;
    }

    @Override
    public Transaction begin() {
      return begin(config.stepTimeout());
    }

    @Override
    public Transaction begin(Duration timeout) {
      requireAlive();
      transactions++;
      begun++;
      return withTimeouts(link.begin(timeout));
    }

    @Override
    public Optional<Transaction> beginSpeculative(Duration timeout) {
      requireAlive();
      Optional<Transaction> speculative = link.beginSpeculative(timeout);
      if (speculative.isPresent()) {
        transactions++;
        begun++;
      }
      return speculative.map(this::withTimeouts);
    }

    private Transaction withTimeouts(Transaction transaction) {
      return new ForwardingTransaction(transaction) {
        @Override
        protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
          if (timesOut.test(range)) {
            throw StoreUnavailableException.withoutStackTrace("the read timed out");
          }
          return view.getRange(range, limit, reverse);
        }
      };
    }

    private void requireAlive() {
      if (isDead) {
        throw StoreUnavailableException.withoutStackTrace("the process is dead");
      }
    }

    @Override
    public void close() {}

    @Override
    public long nanos() {
      return time.nowNanos();
    }

    @Override
    public void sleep(long nanos) {
      requireAlive();
      waited = waited.plusNanos(nanos);
      time.sleep(nanos);
    }

    @Override
    public void after(long nanos, Runnable action) {
      time.at(time.nowNanos() + nanos, action);
    }

    @Override
    public void step(String action, String result, Duration took) {
      steps.computeIfAbsent(action + " " + result, any -> new ArrayList<>()).add(took);
      if (action.equals("SendHeartbeat")) {
        heartbeats.add(time.now().minus(took));
      }
    }

    @Override
    public void elected(String election) {
      elected++;
    }

    @Override
    public boolean isThreadSafe() {
      return true;
    }
  }
}
