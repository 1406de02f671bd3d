package dev.rollcall.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.ScriptedStore;
import dev.rollcall.tools.history.Event.Answered;
import dev.rollcall.tools.history.Event.Happened;
import dev.rollcall.tools.history.Event.Method;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Members with real threads, under random calls and store faults. Callbacks block, throw, wait for futures and close
 * their member. The seed decides the choices of each thread, but not how the threads interleave.
 *
 * <p>{@code -Drollcall.soak.seconds=600} runs it for longer, {@code -Drollcall.soak.seed=N} with another seed.
 */
@FdbCluster.OrEmbedded
@Tag("nightly")
class SoakTest {
  private static final long SEED = Long.getLong("rollcall.soak.seed", 1);
  private static final Duration LASTS = Duration.ofSeconds(Long.getLong("rollcall.soak.seconds", 4));
  private static final long WAIT_SECONDS = 90;
  private static final MembershipConfig CONFIG =
      MembershipConfig.builder().leaseDuration(Duration.ofMillis(600)).build();
  private static final MemberSettings SETTINGS =
      MemberSettings.of(CONFIG).withDrainTimeout(Duration.ofMillis(400)).withRejoinDelay(Duration.ZERO);
  private static final Keys KEYS = new Keys("soak");
  private static final List<Name> ACTORS = List.of(Name.actor("a"), Name.actor("b"), Name.actor("c"));
  private static final List<Name> ELECTIONS = List.of(Name.election("x"), Name.election("y"));
  private static final List<NodeId> NODES = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
  private static final List<Fault> FAULTS =
      List.of(Fault.CONFLICT, Fault.UNAVAILABLE, Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED);
  private static final int EVENTS_SHOWN = 300;

  private final Store store;
  private final Random random = new Random(SEED);
  private final History history;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<NodeId, Participant> processes = new ConcurrentHashMap<>();
  private final Queue<Application> closedLate = new ConcurrentLinkedQueue<>();
  private volatile boolean isHealed;

  // Guarded by the history's lock.
  private final Deque<Event> latestEvents = new ArrayDeque<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private boolean isViolated;

  SoakTest(FdbCluster.Place place) {
    this.store = place.open();
    this.history = new History(store, KEYS, this::log);
    history.onViolation((property, why) -> isViolated = true);
  }

  @AfterEach
  void close() {
    isHealed = true;
    processes.values().forEach(process -> process.member.close());
    threads.shutdownNow();
    store.close();
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.DAYS) // The caller chooses the duration, and each wait has its own limit.
  void random_api_calls_on_real_threads_violate_no_property() throws Exception {
    NODES.forEach(node -> processes.put(node, new Participant(node)));
    processes.values().forEach(process -> process.join().orTimeout(WAIT_SECONDS, TimeUnit.SECONDS).join());
    List<Future<?>> users = NODES.stream().<Future<?>>map(node -> threads.submit(() -> use(node))).toList();
    watch(LASTS, () -> !history.violations().isEmpty());
    isHealed = true;
    for (Future<?> user : users) {
      user.get(WAIT_SECONDS, TimeUnit.SECONDS);
    }
    closedLate.forEach(Application::closed);
    List<CompletableFuture<?>> joins =
        processes.values().stream().<CompletableFuture<?>>map(Participant::join).toList();

    AtomicReference<Map<Guarantee, String>> violations = new AtomicReference<>();
    watch(Duration.ofSeconds(WAIT_SECONDS), () -> {
      boolean haveJoined = joins.stream().allMatch(CompletableFuture::isDone);
      violations.set(history.violationsAtRest());
      return (haveJoined && violations.get().isEmpty()) || !history.violations().isEmpty();
    });

    synchronized (history) {
      System.out.println("soak with seed " + SEED + " for " + LASTS.toSeconds() + " s: " + counts);
      if (!violations.get().isEmpty()) {
        latestEvents.forEach(System.out::println);
      }
      assertThat(violations.get()).as("seed %d; the events before are printed", SEED).isEmpty();
      assertThat(joins).allMatch(CompletableFuture::isDone);
      assertThat(counts).containsKeys("GRANTED", "STARTED", "STOPPED");
    }
  }

  private void watch(Duration atMost, BooleanSupplier isOver) throws InterruptedException {
    long began = System.nanoTime();
    while (!isOver.getAsBoolean() && System.nanoTime() - began < atMost.toNanos()) {
      Thread.sleep(20);
      history.sample();
    }
  }

  private void log(Event event) {
    if (!isViolated && latestEvents.add(event) && latestEvents.size() > EVENTS_SHOWN) {
      latestEvents.remove();
    }
    Object kind = event instanceof Answered answer ? answer.outcome()
        : event instanceof Event.Callback callback ? callback.stage() : event instanceof Happened it ? it.fact() : null;
    if (kind != null) {
      counts.merge(kind.toString(), 1, Integer::sum);
    }
  }

  private <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  private static void sleep(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  private void use(NodeId node) {
    boolean isLast = false;
    while (!isLast) {
      isLast = isHealed;
      Participant process = processes.get(node);
      if (process.isToClose.get()) {
        process.close();
        processes.put(node, new Participant(node));
        processes.get(node).join();
      } else if (!isLast) {
        process.act();
        sleep(random.nextBoolean() ? 0 : random.nextInt(30));
      }
    }
  }

  private final class Participant {
    private final Application application;
    private final ClusterMember member;
    private final AtomicBoolean isToClose = new AtomicBoolean();
    private volatile long outageEndNanos = System.nanoTime();

    Participant(NodeId node) {
      boolean isSerial = random.nextBoolean();
      this.application = new Application(history, node, false, isSerial, (self, name, isStart) -> during(name));
      ClusterMember.Builder builder =
          ClusterMember.builder(KEYS.cluster(), node, new ScriptedStore(store, n -> fault()))
              .config(CONFIG).settings(SETTINGS).listener(application.listener(MembershipListener.SILENT))
              .actorListener(application).warmUp(false);
      this.member = (isSerial ? builder : builder.actorExecutor(threads)).start();
      application.attach(new Host(member.actors(), member::election, System::nanoTime,
          () -> member.leaseLeft().toNanos(), SETTINGS.drainTimeout()));
      application.listen(ELECTIONS.get(0));
    }

    private Fault fault() {
      return isHealed ? Fault.NONE : System.nanoTime() - outageEndNanos < 0 ? Fault.UNAVAILABLE
          : random.nextInt(30) == 0 ? pick(FAULTS) : Fault.NONE;
    }

    CompletableFuture<MembershipView> join() {
      return application.join(member::join);
    }

    /** Closes the member. If the close times out, a callback that was already dispatched may still run later. */
    void close() {
      long began = System.nanoTime();
      member.close();
      if (System.nanoTime() - began < CONFIG.stepTimeout().toNanos()) {
        application.closed();
      } else {
        closedLate.add(application);
      }
    }

    void act() {
      int choice = random.nextInt(400);
      if (choice < 2) {
        outageEndNanos = System.nanoTime() + (long) (random.nextDouble() * 2 * CONFIG.failureTimeout().toNanos());
      } else if (choice < 4) {
        application.leave(member::leave);
        join();
      } else if (choice < 30) {
        application.latest().ifPresent(request -> request.future().cancel(false));
      } else if (choice < 60) {
        application.runJob(pick(ELECTIONS), () -> Thread.sleep(Long.MAX_VALUE));
      } else {
        call(pick(random.nextInt(3) == 0 ? ELECTIONS : ACTORS));
      }
    }

    private Application.Request call(Name name) {
      return application.call(pick(name.isElection()
          ? List.of(Method.CAMPAIGN, Method.SERVE, Method.RESIGN, Method.RESIGN, Method.LEADER)
          : List.of(Method.ACTIVATE, Method.DEACTIVATE, Method.PLACE, Method.MOVE, Method.LOCATE)), name, pick(NODES));
    }

    private void during(Name name) {
      int choice = isHealed ? Integer.MAX_VALUE : random.nextInt(200);
      if (choice < 1) {
        closeFromWithin();
      } else if (choice < 3) {
        sleep(2 * SETTINGS.drainTimeout().toMillis());
      } else if (choice < 10) {
        throw new Application.Failure();
      } else if (choice < 40) {
        try {
          application.await(call(random.nextBoolean() ? name : pick(ACTORS)), Duration.ofMillis(200));
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      } else if (choice < 100) {
        sleep(random.nextInt(20));
      }
    }

    /** Closes the member from a callback. Skips the close if the test is ending, because no replacement would start. */
    private void closeFromWithin() {
      isToClose.set(true);
      if (!isHealed) {
        member.close();
      }
    }
  }
}
