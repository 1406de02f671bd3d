package dev.rollcall.runtime;

import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.runtime.TortureLog.Trouble;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The election workload of one member in a {@link Torture}. The member always campaigns for {@link #STEADY}, with a job
 * that randomly throws or outlasts its term. It enters and leaves the other elections at random. Thread-safe.
 */
final class TortureElections {
  static final String STEADY = "steady";
  static final List<String> OCCASIONAL = List.of("job1", "job2", "job3");
  static final List<String> ALL = Stream.concat(Stream.of(STEADY), OCCASIONAL.stream()).toList();

  private final TortureMember process;
  private final HostileCode code;
  private final TortureLog log;
  private final AtomicInteger jobs = new AtomicInteger();

  TortureElections(TortureMember process, HostileCode code, TortureLog log) {
    this.process = process;
    this.code = code;
    this.log = log;
  }

  void begin() {
    ALL.forEach(name -> election(name).listen(new Order(name)));
    election(STEADY).whileLeading(this::job);
  }

  private Election election(String name) {
    return process.member().election(name);
  }

  private void job() throws InterruptedException {
    try {
      if (jobs.incrementAndGet() > 1) {
        log.violation(process + " runs its job twice");
      }
      code.mayFail(0.3, Trouble.JOB_THROWS);
      Thread.sleep(Long.MAX_VALUE);
    } finally {
      code.mayBlock(0.3, Trouble.JOB_OUTLASTS_TERM);
      jobs.decrementAndGet();
    }
  }

  /** Makes one random call on a random election. */
  void use(Random random) {
    Election election = election(OCCASIONAL.get(random.nextInt(OCCASIONAL.size())));
    switch (random.nextInt(5)) {
      case 0, 1 -> election.campaign();
      case 2 -> election.campaign().cancel(true);
      case 3 -> process.track("resign from " + election.name(), election.resign());
      default -> process.track("leader of " + election.name(), election.leader());
    }
  }

  /** Resigns from all elections except {@link #STEADY}. */
  void resign() {
    OCCASIONAL.forEach(name -> process.track("resign from " + name, election(name).resign()));
  }

  /**
   * Checks that exactly one member leads {@link #STEADY} and runs its job, and that no other election has a leader.
   * Returns the unmet condition, or an empty string.
   */
  static String missing(Collection<TortureMember> members) {
    List<TortureMember> leaders =
        members.stream().filter(member -> member.member().election(STEADY).isLeader()).toList();
    List<TortureMember> working = members.stream().filter(member -> member.elections().jobs.get() > 0).toList();
    if (leaders.size() != 1 || !leaders.equals(working)) {
      return "one leads and runs the job, not " + leaders + " and " + working + "; ";
    }
    ClusterMember any = leaders.get(0).member();
    List<String> led = OCCASIONAL.stream().flatMap(name -> any.election(name).leader()
        .thenApply(leader -> leader.map(found -> name + " by " + found)).join().stream()).toList();
    return led.isEmpty() ? "" : "no election without candidates has a leader, not " + led + "; ";
  }

  /** Checks that {@code gained} and {@code lost} alternate, and that terms never decrease. */
  private final class Order implements ElectionListener {
    private final String name;
    /** The latest term; negative once it is lost. */
    private final AtomicLong latest = new AtomicLong();

    Order(String name) {
      this.name = name;
    }

    @Override
    public void gained(long term) {
      long before = latest.getAndSet(term);
      onCallback("gained", term, before <= 0 && term >= -before, Trouble.LEAD_GAINED);
    }

    @Override
    public void lost(long term) {
      onCallback("lost", term, latest.getAndSet(-term) == term, Trouble.LEAD_LOST);
    }

    private void onCallback(String event, long term, boolean isInOrder, Trouble counter) {
      log.count(counter);
      log.event(process.node().value(), process + " " + event + " " + name + " " + term);
      if (!isInOrder) {
        log.violation(process + " received " + event + " " + term + " of " + name + " out of order");
      }
      code.mayBlock(0.03, Trouble.LISTENER_BLOCKS);
      code.mayFail(0.1, Trouble.LISTENER_THROWS);
    }
  }
}
