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
 * Measures the load that an idle cluster puts on a store. The nodes join one by one, read the view, and then stay idle,
 * writing only heartbeats. Finally, all nodes increment one shared key. This shows how often heartbeats would conflict
 * if they shared a key.
 */
public final class Load {
  private static final int JOINS_PER_PROGRESS_UPDATE = 100;
  private static final Bytes SHARED = Bytes.utf8("shared-counter");

  private final Store store;
  private final Options options;
  private final Consumer<String> progress;

  /**
   * The parameters of the load benchmark.
   *
   * @param threads the number of threads among which the members are divided
   * @param time the duration of each measurement
   * @param paced whether members wait for the heartbeat interval, instead of running at full speed
   * @param seed determines the members' jitter and their offsets within the interval
   */
  public record Options(MembershipConfig config, int threads, Duration time, boolean paced, long seed) {
    public Duration interval() {
      return MemberSettings.of(config).heartbeatInterval();
    }
  }

  /**
   * The throughput and latency of one kind of step, such as heartbeats.
   *
   * @param steps number of attempted steps; if a member runs several transactions at one scheduled time, they count as
   *     one step
   * @param failed number of steps that did not reach the store in time
   */
  public record Row(
      String name, double seconds, long steps, long failed, StoreTraffic.Counts counts, double medianMillis,
      double p99Millis) {
    public double perSecond(long count) {
      return seconds > 0 ? count / seconds : 0;
    }

    /** Returns the conflicts per commit, or 0 if there were no commits. */
    public double conflictsPerCommit() {
      return counts.commits() > 0 ? (double) counts.conflicts() / counts.commits() : 0;
    }
  }

  /** Accumulates the traffic and latencies of one kind of step. Thread-safe. */
  static final class Meter {
    private final AtomicReference<StoreTraffic.Counts> counts = new AtomicReference<>(StoreTraffic.Counts.NONE);
    /** With two significant digits, latencies are overstated by at most 1 %. */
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
   * The results of the load benchmark for one cluster size.
   *
   * @param heartbeatsDuePerSecond the scheduled heartbeat rate of the cluster, or 0 if unpaced
   * @param leasesLapsed heartbeats sent after the lease had expired, because the store or the machine was too slow
   * @param viewReads concurrent reads of the view by all nodes, as after a view change
   * @param polls all idle traffic other than heartbeats
   * @param membersServed the number of idle members that would cause this load; if unpaced, the store's capacity
   */
  public record Result(
      int nodes, double heartbeatsDuePerSecond, long leasesLapsed, Row joins, Row viewReads,
      Row heartbeats, Row polls, Row sharedKey, double membersServed) {

    public List<Row> rows() {
      return List.of(joins, viewReads, heartbeats, polls, sharedKey);
    }

    /** Returns whether a heartbeat conflicted, which must not happen in an idle cluster: each node has its own key. */
    public boolean heartbeatsConflicted() {
      return heartbeats.counts().conflicts() > 0;
    }
  }

  /** Prepares a run on the given store, which must not contain a cluster named "load". */
  public Load(Store store, Options options, Consumer<String> progress) {
    this.store = store;
    this.options = options;
    this.progress = progress;
  }

  /** Measures a cluster of the given size. Throws {@link StoreUnavailableException} during a store outage. */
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
    // Warm up first: for a while after joining, a member monitors more nodes than in the steady state.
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

  /** Joins the members one by one, because concurrent joins would conflict on the view. */
  private Row join(List<LoadMember> members) {
    Meter meter = new Meter();
    long began = System.nanoTime();
    for (int joined = 0; joined < members.size(); joined++) {
      if (joined % JOINS_PER_PROGRESS_UPDATE == 0) {
        progress.accept("joining, " + joined + " of " + members.size());
      }
      members.get(joined).join(meter);
    }
    return meter.row("join", (System.nanoTime() - began) / 1e9);
  }

  /**
   * Increments a key that all nodes share, and retries conflicts until the timeout. This models a design in which
   * heartbeats share a record or read each other's writes.
   */
  static void incrementShared(Store store, Meter meter, Duration timeout) {
    StoreTraffic traffic = new StoreTraffic();
    long began = System.nanoTime();
    boolean done = false;
    while (!done && System.nanoTime() - began < timeout.toNanos()) {
      try (Transaction transaction = traffic.on(store).begin()) {
        Bytes before = transaction.get(SHARED);
        transaction.set(SHARED, Bytes.littleEndian(before == null ? 1 : before.littleEndianLong() + 1));
        done = !(transaction.tryCommit() instanceof CommitOutcome.Conflict);
      } catch (StoreUnavailableException e) {
        // Retry until the timeout.
      }
    }
    meter.took(System.nanoTime() - began, traffic.counts());
    if (!done) {
      meter.failed();
    }
  }
}
