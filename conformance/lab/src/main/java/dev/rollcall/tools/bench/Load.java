package dev.rollcall.tools.bench;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * An idle cluster on a store: its nodes join, one after the other, each reads the view, and then they do all that idle
 * members do. No node dies, so nothing is written but heartbeats. At last all nodes count in one key, to show what
 * heartbeats would be without keys of their own.
 */
public final class Load {
  private static final int TELL_EVERY = 100;
  private static final Bytes SHARED = Bytes.utf8("shared-counter");

  private final Store store;
  private final Options options;
  private final Consumer<String> progress;

  /**
   * How a cluster is driven.
   *
   * @param config its settings
   * @param threads that take steps side by side, each for members of its own
   * @param time how long each thing is measured
   * @param paced whether each member waits for its next heartbeat, or sends the next at once
   * @param seed of the members' random times, and of when in an interval each member's turn is
   */
  public record Options(MembershipConfig config, int threads, Duration time, boolean paced, long seed) {
    public Duration interval() {
      return MemberSettings.of(config).heartbeatInterval();
    }
  }

  /**
   * The measured values of one kind of step.
   *
   * @param name of the kind
   * @param seconds that it was measured for
   * @param steps taken; each is one try, with all transactions that were due together
   * @param failed steps that came to nothing, because the store could not be reached in time
   * @param medianMillis how long half of the steps took at most
   * @param p99Millis how long 99 % of them took at most
   */
  public record Row(
      String name, double seconds, long steps, long failed, StoreTraffic.Counts counts, double medianMillis,
      double p99Millis) {
    public double perSecond(long count) {
      return seconds > 0 ? count / seconds : 0;
    }

    /** Returns the conflicts for each commit; 0 where nothing was written. */
    public double conflictsPerCommit() {
      return counts.commits() > 0 ? (double) counts.conflicts() / counts.commits() : 0;
    }
  }

  /** Counts one kind of step. Thread-safe. */
  static final class Meter {
    private final AtomicReference<StoreTraffic.Counts> counts = new AtomicReference<>(StoreTraffic.Counts.NONE);
    /** Times are reported at most 1 % too long. */
    private final Histogram latencies = new ConcurrentHistogram(2);
    private final LongAdder failed = new LongAdder();

    void took(long nanos, StoreTraffic.Counts traffic) {
      counts.accumulateAndGet(traffic, StoreTraffic.Counts::plus);
      latencies.recordValue(nanos);
    }

    void failed() {
      failed.increment();
    }

    Row row(String name, double seconds) {
      return new Row(name, seconds, latencies.getTotalCount(), failed.sum(), counts.get(),
          latencies.getValueAtPercentile(50) / 1e6, latencies.getValueAtPercentile(99) / 1e6);
    }
  }

  /**
   * The measured values of one cluster.
   *
   * @param heartbeatsDuePerSecond as many as keep all leases; 0 if they were not paced
   * @param leasesLapsed heartbeats that came when the lease was over, because the store or this machine was too slow
   * @param joins one after the other
   * @param viewReads every node at once, as after a change
   * @param polls all that the members did besides heartbeats
   * @param membersServed how many idle members in real time make as many transactions; if unpaced, the capacity
   */
  public record Result(
      int nodes, double heartbeatsDuePerSecond, long leasesLapsed, Row joins, Row viewReads,
      Row heartbeats, Row polls, Row sharedKey, double membersServed) {

    public List<Row> rows() {
      return List.of(joins, viewReads, heartbeats, polls, sharedKey);
    }

    /** Heartbeats of different nodes have nothing in common, so in a calm cluster they never conflict. */
    public boolean heartbeatsConflicted() {
      return heartbeats.counts().conflicts() > 0;
    }
  }

  /**
   * @param store empty, or with nothing under the name that is used here
   * @param progress is told what is being done
   */
  public Load(Store store, Options options, Consumer<String> progress) {
    this.store = store;
    this.options = options;
    this.progress = progress;
  }

  /**
   * Drives a cluster of so many nodes.
   *
   * @throws dev.rollcall.store.StoreUnavailableException if the store is lost
   */
  public Result run(int nodes) {
    Keys keys = new Keys("load");
    SplittableRandom seeds = new SplittableRandom(options.seed());
    List<LoadMember> members = IntStream.range(0, nodes).mapToObj(i -> new LoadMember(
        NodeId.of(String.format(Locale.ROOT, "node-%05d", i)), keys, store, options, seeds.nextLong()))
        .toList();
    try {
      return measure(members);
    } finally {
      members.forEach(LoadMember::close);
    }
  }

  private Result measure(List<LoadMember> members) {
    Row joins = join(members);
    LoadThreads threads = new LoadThreads(members, options.threads(), options.seed());
    progress.accept("reading the view");
    Meter views = new Meter();
    Row viewReads = views.row("view read", threads.once(member -> member.readView(views)));
    progress.accept("warm-up");
    // A member that has just joined monitors more nodes for a while.
    Duration interval = options.interval();
    Meter ignored = new Meter();
    for (long left = options.config().failureTimeout().multipliedBy(2).dividedBy(interval); left > 0; left--) {
      threads.once(member -> member.pass(interval, ignored, ignored));
    }
    progress.accept("heartbeats and polls");
    Meter heartbeats = new Meter();
    Meter polls = new Meter();
    LongAdder lapsed = new LongAdder();
    Duration pace = options.paced() ? interval : Duration.ZERO;
    double seconds = threads.every(pace, options.time(), member -> {
      lapsed.add(member.isLate() ? 1 : 0);
      member.pass(interval, heartbeats, polls);
    });
    progress.accept("one key for all");
    Meter shared = new Meter();
    double sharing = threads.every(pace, options.time(), member -> incrementShared(store, shared, interval));
    Row beats = heartbeats.row("heartbeat", seconds);
    double intervalSeconds = interval.toNanos() / 1e9;
    return new Result(members.size(), options.paced() ? members.size() / intervalSeconds : 0, lapsed.sum(), joins,
        viewReads, beats, polls.row("poll", seconds), shared.row("one key for all", sharing),
        beats.perSecond(beats.counts().commits()) * intervalSeconds);
  }

  /** Joins change the view, so those at the same time would only be in each other's way. */
  private Row join(List<LoadMember> members) {
    Meter meter = new Meter();
    long began = System.nanoTime();
    for (int joined = 0; joined < members.size(); joined++) {
      if (joined % TELL_EVERY == 0) {
        progress.accept("joining, " + joined + " of " + members.size());
      }
      members.get(joined).join(meter);
    }
    return meter.row("join", (System.nanoTime() - began) / 1e9);
  }

  /**
   * Reads one key of all nodes and writes it back, as heartbeats would if they were in one record, or had to read what
   * others' heartbeats write.
   *
   * @param patience how long a conflict is met with another try
   */
  static void incrementShared(Store store, Meter meter, Duration patience) {
    StoreTraffic traffic = new StoreTraffic();
    long began = System.nanoTime();
    boolean done = false;
    while (!done && System.nanoTime() - began < patience.toNanos()) {
      try (Transaction transaction = traffic.on(store).begin()) {
        Bytes before = transaction.get(SHARED);
        transaction.set(SHARED, Bytes.littleEndian(before == null ? 1 : before.littleEndianLong() + 1));
        done = !(transaction.tryCommit() instanceof CommitOutcome.Conflict);
      } catch (StoreUnavailableException e) {
        // Tries again while there is time.
      }
    }
    meter.took(System.nanoTime() - began, traffic.counts());
    if (!done) {
      meter.failed();
    }
  }
}
