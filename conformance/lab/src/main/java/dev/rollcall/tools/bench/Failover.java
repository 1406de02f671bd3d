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
import dev.rollcall.tools.simulate.Fleet;
import dev.rollcall.tools.simulate.FleetMember;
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
 * Kills the primary of a cluster again and again, and measures the time until the store lets the next primary's first
 * write through. In each round all members are well before, and the dead one starts again after. Runs once.
 */
public final class Failover {
  /** How exactly times are measured in virtual time. */
  public static final Duration TICK = Duration.ofMillis(1);

  private static final Duration REAL_TICK = Duration.ofNanos(100_000);
  private static final Bytes WRITTEN = Bytes.utf8("written-by-a-primary");
  private static final int PATIENCE = 60;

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
   * Which cluster loses its primary, and how often.
   *
   * @param config its settings
   * @param settings of each member; one that is killed again and again is not to wait before it joins again
   * @param nodes members that run when the primary is killed, the primary included
   * @param rounds how often it is killed
   * @param seed says when in a lease
   */
  public record Options(MembershipConfig config, MemberSettings settings, int nodes, int rounds, long seed) {
    public Options {
      settings = settings.withRejoinDelay(Duration.ZERO);
    }

    /** Returns what a failover may take if no step takes long. */
    public Duration bound() {
      return settings.failoverBound(config);
    }
  }

  /** This machine did not get a cluster where it should be measured, however long it was waited for. */
  public static final class NotInTimeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotInTimeException(String message) {
      super(message);
    }
  }

  /** One node, whose process is started and killed. It has a fence while it is primary. */
  private record Member(Runnable start, Runnable kill, BooleanSupplier isWell, Supplier<Optional<Fence>> fence) {}

  /**
   * Returns a cluster in real time: to the others, a member that is closed without leaving is a process that was
   * killed.
   *
   * @param store with nothing under the name that is used here
   */
  public static Failover real(Store store, Options options) {
    Failover failover = new Failover(
        options, new SplittableRandom(options.seed()), store, System::nanoTime, IdleMembers::sleep, false);
    ClusterMember[] running = new ClusterMember[options.nodes()];
    for (int i = 0; i < running.length; i++) {
      int index = i;
      failover.members.add(new Member(() -> {
        running[index] = ClusterMember.builder("failover", NodeId.of("n" + (index + 1)), store)
            .config(options.config()).settings(options.settings()).start();
        running[index].join();
      }, () -> running[index].close(),
          () -> running[index].health().isHealthy() && running[index].view().size() == running.length,
          () -> running[index].fence()));
    }
    return failover;
  }

  /** Returns a cluster in virtual time, where steps take none. The same seed gives the same times. */
  public static Failover virtual(Options options) {
    SplittableRandom random = new SplittableRandom(options.seed());
    MemoryStore store = Fleet.newStore();
    Fleet fleet = new Fleet(store, options.config(), options.settings(), Fleet.Listener.SILENT, random.nextLong());
    Failover failover = new Failover(options, random, store, fleet.time()::nowNanos, fleet.time()::pass, true);
    for (int i = 0; i < options.nodes(); i++) {
      FleetMember member = fleet.add();
      failover.members.add(new Member(member::start, member::crash,
          () -> member.driver().health().isHealthy() && member.process().view().size() == options.nodes(),
          member::fence));
    }
    return failover;
  }

  /**
   * Measures.
   *
   * @param round gets the number of each round before it
   * @throws NotInTimeException if the cluster does not become well, or has no primary again, in many failure timeouts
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
        awaitThat("all members are well",
            () -> members.stream().allMatch(member -> member.isWell.getAsBoolean()) && primaries().count() == 1);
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
    awaitThat("one is primary", () -> primaries().findFirst().isPresent());
    Member primary = primaries().findFirst().orElseThrow();
    long killed = nanos.getAsLong();
    primary.kill.run();
    awaitThat("a successor's write is let through",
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

  private void awaitThat(String what, BooleanSupplier holds) {
    long end = nanos.getAsLong() + options.config().failureTimeout().multipliedBy(PATIENCE).toNanos();
    while (!holds.getAsBoolean()) {
      if (nanos.getAsLong() - end > 0) {
        String late = "after " + PATIENCE + " failure timeouts it did not come to be that " + what;
        throw virtual ? new IllegalStateException(late) : new NotInTimeException(
            late + "; this machine may be too slow for so many members, or for so short a lease");
      }
      pass.accept(virtual ? TICK : REAL_TICK);
    }
  }
}
