package dev.rollcall.tools.history;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.AwaitilityDefaults;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.ConflictException;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.fdb.FdbStore;
import dev.rollcall.tools.history.Timeline.Entry;
import dev.rollcall.tools.history.Timeline.Increment;
import dev.rollcall.tools.history.Timeline.Kind;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/**
 * A member process of {@link DatabaseFaultsTest}. It increments a counter for each role that it holds, prints its part
 * of the {@link Timeline}, and leaves when its standard input ends. An increment reads in one transaction and writes in
 * another, so only the role and its fence protect it.
 *
 * <p>Each process checks its own {@link History} against the store. The role {@link #UNFENCED} is wrong on purpose: it
 * remembers that the member was the leader, and writes without checking the fence.
 */
final class CountingMember {
  static final Keys KEYS = new Keys("faults");
  static final Bytes LOG = Bytes.utf8("log/");
  static final String PRIMARY = "primary";
  static final String LEADER = "leader";
  static final String UNFENCED = "unfenced";
  /** All members queue for this lock. */
  static final String BUSY_LOCK = "lock-busy";
  /** This lock is often free, so that {@code tryAcquire} succeeds too. */
  static final String QUIET_LOCK = "lock-quiet";
  static final List<String> ACTORS = IntStream.range(0, 9).mapToObj(i -> "actor-" + i).toList();

  private static final List<String> LOCKS = List.of(BUSY_LOCK, QUIET_LOCK);
  /** At rest, these properties need the histories of all members. The test waits for every role to write instead. */
  private static final Set<Guarantee> CLUSTER_WIDE = Set.of(Guarantee.NOTHING_LEFT_BEHIND, Guarantee.LAST_REQUEST_WINS);

  private final String process;
  private final Store store;
  private final MembershipConfig config;
  private final History history;
  private final History unfencedHistory;
  private final Application application;
  private final MembershipRequests requests;
  private final ClusterMember member;
  private final Map<String, Fence> workers = new ConcurrentHashMap<>();
  private final Map<String, ClusterLock.Held> locks = new ConcurrentHashMap<>();
  private final AtomicLong attempts = new AtomicLong();
  private final List<Thread> threads = new ArrayList<>();
  private volatile Fence remembered;
  private volatile boolean isWorking = true;

  /** The arguments are the cluster file, the node id, a name for this process, the lease and a seed. */
  public static void main(String[] args) {
    AwaitilityDefaults.apply();
    int exit = 1;
    try {
      CountingMember member =
          new CountingMember(Path.of(args[0]), NodeId.of(args[1]), args[2], Duration.parse(args[3]));
      member.start(new Random(Long.parseLong(args[4])));
      System.in.readAllBytes();
      member.stop();
      exit = 0;
    } catch (Exception | AssertionError e) {
      e.printStackTrace(System.out);
    } finally {
      Runtime.getRuntime().halt(exit);
    }
  }

  private CountingMember(Path clusterFile, NodeId node, String process, Duration lease) {
    this.process = process;
    this.store = FdbStore.open(ReplicatedDatabase.options(clusterFile));
    this.config = MembershipConfig.builder().leaseDuration(lease).build();
    this.history = new History(store, KEYS, this::log);
    this.unfencedHistory = new History(store, KEYS, event -> {});
    this.application = new Application(history, node, false, (self, name, isStart) -> {});
    this.member = ClusterMember.builder(KEYS.cluster(), node, store).config(config).warmUp(false)
        .journal(Duration.ofDays(1)).listener(application.listener(MembershipListener.SILENT))
        .requiredActors(ACTORS.stream().map(ActorId::of).toList()).actorFactory(this::openWorker).start();
    this.requests = RealMembers.requests(history, member);
    application.attach(host(name -> name.equals(LEADER) ? member.election(name) : claiming(name)));
    new Application(unfencedHistory, node, false, (self, name, isStart) -> {})
        .attach(host(leader -> claiming(UNFENCED)));
    reportViolations(history, node.value());
    reportViolations(unfencedHistory, UNFENCED);
  }

  private Host host(Function<String, Election> elections) {
    return new Host(member.actors(), elections, System::nanoTime, () -> member.leaseLeft().toNanos(),
        MemberSettings.of(config).drainTimeout());
  }

  /** Presents a role to the history as an election, of which it uses only {@link Election#fence}. */
  private Election claiming(String role) {
    return (Election) Proxy.newProxyInstance(
        Election.class.getClassLoader(), new Class<?>[] {Election.class}, (proxy, method, arguments) -> fence(role));
  }

  private void reportViolations(History of, String subject) {
    of.onViolation((property, why) -> print(System.nanoTime(), Kind.VIOLATED, subject + " " + property + ": " + why));
  }

  private AutoCloseable openWorker(ActorId actor, Fence fence) {
    AutoCloseable recorded = application.openWorker(actor, fence);
    workers.put(actor.value(), fence);
    return () -> {
      workers.remove(actor.value(), fence);
      recorded.close();
    };
  }

  /** Returns the fence of the role, if this process claims to hold it. */
  private Optional<Fence> fence(String role) {
    return switch (role) {
      case PRIMARY -> member.fence();
      case LEADER -> member.election(LEADER).fence();
      case UNFENCED -> {
        fence(LEADER).ifPresent(fence -> remembered = fence);
        yield Optional.ofNullable(remembered);
      }
      case BUSY_LOCK, QUIET_LOCK ->
          Optional.ofNullable(locks.get(role)).filter(ClusterLock.Held::isHeld).map(ClusterLock.Held::fence);
      default -> Optional.ofNullable(workers.get(role)).filter(_ -> member.actors().runs(ActorId.of(role)));
    };
  }

  private void start(Random random) {
    application.join(() -> requests.join(member::join));
    application.call(Event.Method.SERVE, Name.election(LEADER), application.node());
    // A history samples the names that it has read.
    LOCKS.forEach(lock -> history.read(Name.election(lock)));
    unfencedHistory.read(Name.election(LEADER));
    repeat(1000, () -> List.of(history, unfencedHistory).forEach(History::sample));
    repeat(100, this::printClaims);
    for (String role : List.of(PRIMARY, LEADER, UNFENCED)) {
      repeat(50, () -> fence(role).ifPresent(fence -> increment(role, fence, process, 500)));
    }
    repeat(50, () -> ACTORS.forEach(
        actor -> Optional.ofNullable(workers.get(actor)).ifPresent(fence -> increment(actor, fence, process, 250))));
    Random busy = new Random(random.nextLong());
    Random quiet = new Random(random.nextLong());
    repeat(100, () -> incrementUnderLock(BUSY_LOCK, busy.nextDouble() < 0.2));
    repeat(800, () -> incrementUnderLock(QUIET_LOCK, quiet.nextDouble() < 0.7));
  }

  private void repeat(long pauseMillis, Executable task) {
    Thread thread = new Thread(() -> {
      while (isWorking) {
        try {
          task.execute();
        } catch (StoreUnavailableException | TimeoutException e) {
          print(System.nanoTime(), Kind.NOTED, e.toString());
        } catch (Throwable e) {
          print(System.nanoTime(), Kind.VIOLATED, process + " did not expect " + e);
        }
        sleep(pauseMillis);
      }
    });
    threads.add(thread);
    thread.start();
  }

  private void printClaims() {
    application.sampleClocks();
    Stream.of(List.of(PRIMARY, LEADER, UNFENCED), LOCKS, ACTORS).flatMap(List::stream).forEach(role -> {
      long began = System.nanoTime();
      fence(role).ifPresent(fence -> print(began, Kind.CLAIMED, role + " " + fence.token()));
    });
  }

  private void incrementUnderLock(String role, boolean onlyTries) throws InterruptedException, TimeoutException {
    ClusterLock lock = member.lock(role.substring("lock-".length()));
    try (ClusterLock.Held held = onlyTries ? lock.tryAcquire().orElse(null) : lock.acquire(config.leaseDuration())) {
      if (held != null) {
        locks.put(role, held);
        // Each acquisition is a writer of its own, because it must have a token of its own.
        increment(role, held.fence(), process + "#" + attempts.incrementAndGet(), 250);
      }
    }
  }

  /** Pauses between the read and the write, so that most faults begin there. */
  private void increment(String role, Fence fence, String writer, long pauseMillis) {
    Bytes key = Bytes.utf8("counter/" + role);
    Bytes before = store.call(transaction -> transaction.get(key));
    Increment increment = new Increment(
        role, fence.token(), before == null ? 1 : before.littleEndianLong() + 1, writer, attempts.incrementAndGet());
    sleep(pauseMillis);
    long began = System.nanoTime();
    try {
      store.run(transaction -> {
        if (!role.equals(UNFENCED)) {
          fence.check(transaction);
        }
        transaction.set(key, Bytes.littleEndian(increment.value()));
        transaction.setVersionstampedKey(LOG, Bytes.EMPTY, Bytes.utf8(increment.toString()));
      });
      print(began, Kind.WRITTEN, increment.toString());
    } catch (OutcomeUnknownException e) {
      print(began, Kind.NOTED, "unknown outcome of " + increment);
    } catch (StaleFenceException | StoreUnavailableException | ConflictException e) {
      print(began, Kind.REFUSED, increment + " " + e.getClass().getSimpleName());
    }
  }

  private void stop() throws Exception {
    isWorking = false;
    for (Thread thread : threads) {
      thread.join();
    }
    Supplier<Map<Guarantee, String>> atRest = () -> {
      Map<Guarantee, String> violations = history.violationsAtRest();
      violations.keySet()
          .removeIf(property -> CLUSTER_WIDE.contains(property) || history.violations().containsKey(property));
      return violations;
    };
    await("the member is at rest").until(atRest::get, Map::isEmpty);
    await("the member neither holds nor waits for a lock").until(() -> LOCKS.stream().noneMatch(this::isLeftBehind));
    application.leave(() -> requests.leave(member::leave)).get(1, MINUTES);
    history.abortWrites();
  }

  private boolean isLeftBehind(String lock) {
    Name name = Name.election(lock);
    return application.source().hosts(history.placement(name))
        || store.call(transaction -> transaction.getRange(KEYS.elections().actors().waiters(name.id()))).stream()
            .anyMatch(waiter -> StoredKey.of(KEYS, waiter.key()).orElseThrow().host().node().equals(member.node()));
  }

  private void log(Event event) {
    boolean isLoss = event instanceof Event.Happened happened && happened.fact() == Event.Fact.LEASE_LOST;
    print(System.nanoTime(), isLoss ? Kind.LEASE_LOST : Kind.NOTED, event.toString());
  }

  private void print(long began, Kind kind, String text) {
    System.out.println(new Entry(began, System.nanoTime(), process, kind, text));
  }

  private static void sleep(long millis) {
    LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
  }
}
