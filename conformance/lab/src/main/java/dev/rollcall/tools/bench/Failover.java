package dev.rollcall.tools.bench;

import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Repeatedly kills a cluster's primary, and measures the time until the store accepts the next primary's first write.
 * Each round starts with all members healthy and ends by restarting the killed member. Single-use.
 */
public final class Failover {
  /** The resolution of measurements in virtual time. */
  public static final Duration TICK = Duration.ofMillis(1);

  private static final Duration REAL_TICK = Duration.ofNanos(100_000);
  private static final Bytes WRITTEN = Bytes.utf8("written-by-a-primary");
  private static final int MAX_TIMEOUTS = 60;

  private final Options options;
  private final SplittableRandom random;
  private final Store store;
  private final List<Member> members = new ArrayList<>();
  private final LongSupplier nanos;
  private final Consumer<Duration> pass;
  private final boolean virtual;

  private Failover(Options options, SplittableRandom random, Store store, LongSupplier nanos, Consumer<Duration> pass,
      boolean virtual) {
    this.options = options;
    this.random = random;
    this.store = store;
    this.nanos = nanos;
    this.pass = pass;
    this.virtual = virtual;
  }

  /**
   * The parameters of the failover benchmark.
   *
   * @param settings the members' settings; the rejoin delay is set to zero, because members are killed repeatedly
   * @param nodes the cluster size, including the primary
   * @param seed determines at which point of its lease the primary is killed
   */
  public record Options(MembershipConfig config, MemberSettings settings, int nodes, int rounds, long seed) {
    public Options {
      settings = settings.withRejoinDelay(Duration.ZERO);
    }

    /** Returns the maximum failover time, assuming that no step is slow. */
    public Duration bound() {
      return settings.failoverBound(config);
    }
  }

  /** Thrown when a real-time cluster does not reach an expected state in time, as on an overloaded machine. */
  public static final class NotInTimeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotInTimeException(String message) {
      super(message);
    }
  }

  /** Starts, kills and inspects one member, in real or virtual time. The fence is empty unless it is the primary. */
  private record Member(Runnable start, Runnable kill, BooleanSupplier isHealthy, Supplier<Optional<Fence>> fence) {}

  /**
   * Creates a real-time benchmark, which simulates a crash by closing a member without leaving. The store must not
   * contain a cluster named "failover".
   */
  public static Failover real(Store store, Options options) {
    Failover failover = new Failover(
        options, new SplittableRandom(options.seed()), store, System::nanoTime, IdleMembers::sleep, false);
    ClusterMember[] running = new ClusterMember[options.nodes()];
    for (int i = 0; i < running.length; i++) {
      int index = i;
      failover.members.add(new Member(() -> {
        running[index] = ClusterMember.builder("failover", NodeId.of("n" + (index + 1)), store)
            .config(options.config()).settings(options.settings()).leaveOnClose(Duration.ZERO).start();
        running[index].join();
      }, () -> running[index].close(),
          () -> running[index].health().isHealthy() && running[index].view().size() == running.length,
          () -> running[index].fence()));
    }
    return failover;
  }

  /** Creates a virtual-time benchmark, in which steps are instantaneous and the seed determines all times. */
  public static Failover virtual(Options options) {
    SplittableRandom random = new SplittableRandom(options.seed());
    MemoryStore store = Fleet.newStore();
    Fleet fleet = new Fleet(store, options.config(), options.settings(), Fleet.Listener.SILENT, random.nextLong());
    Failover failover = new Failover(options, random, store, fleet.time()::nowNanos, fleet.time()::pass, true);
    for (int i = 0; i < options.nodes(); i++) {
      FleetMember member = fleet.add();
      failover.members.add(new Member(member::start, member::crash,
          () -> member.process().view().size() == options.nodes() && member.api().health().isHealthy(),
          member::fence));
    }
    return failover;
  }

  /**
   * Runs all rounds and returns their failover times.
   *
   * @param round called before each round, with its index
   * @throws NotInTimeException if a real-time cluster takes too long to become healthy or to elect a primary
   */
  public MeasuredTimes run(IntConsumer round) {
    List<Duration> took = new ArrayList<>();
    List<Member> started = new ArrayList<>();
    try {
      for (Member member : members) {
        member.start.run();
        started.add(member);
      }
      for (int i = 0; i < options.rounds(); i++) {
        round.accept(i);
        awaitThat("all members are healthy",
            () -> members.stream().allMatch(member -> member.isHealthy.getAsBoolean()) && primaries().count() == 1);
        took.add(killPrimary());
      }
    } finally {
      started.forEach(member -> member.kill.run());
    }
    return new MeasuredTimes(took);
  }

  private Stream<Member> primaries() {
    return members.stream().filter(member -> member.fence.get().isPresent());
  }

  private Duration killPrimary() {
    pass.accept(Duration.ofNanos(random.nextLong(options.config().leaseDuration().toNanos())));
    awaitThat("there is a primary", () -> primaries().findFirst().isPresent());
    Member primary = primaries().findFirst().orElseThrow();
    long killed = nanos.getAsLong();
    primary.kill.run();
    awaitThat("a successor's write is accepted",
        () -> members.stream().anyMatch(member -> member.fence.get().filter(this::writes).isPresent()));
    Duration took = Duration.ofNanos(nanos.getAsLong() - killed);
    primary.start.run();
    return took;
  }

  private boolean writes(Fence fence) {
    try (Transaction transaction = store.begin()) {
      fence.check(transaction);
      transaction.set(WRITTEN, Bytes.bigEndian(fence.token()));
      return transaction.tryCommit() instanceof CommitOutcome.Committed;
    } catch (StaleFenceException e) {
      return false;
    }
  }

  private void awaitThat(String what, BooleanSupplier condition) {
    long end = nanos.getAsLong() + options.config().failureTimeout().multipliedBy(MAX_TIMEOUTS).toNanos();
    while (!condition.getAsBoolean()) {
      if (nanos.getAsLong() - end > 0) {
        String message = "not true after " + MAX_TIMEOUTS + " failure timeouts: " + what;
        throw virtual ? new IllegalStateException(message) : new NotInTimeException(
            message + "; this machine may be too slow for this cluster size or lease duration");
      }
      pass.accept(virtual ? TICK : REAL_TICK);
    }
  }
}
