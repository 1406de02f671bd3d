package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.threadNames;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.TortureLog.Trouble;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Injects random faults into members on real threads while checking safety. {@link #run} injects the faults;
 * {@link #end} heals them and checks recovery. The seed determines the random choices but not thread scheduling, so
 * runs with the same seed differ.
 */
final class Torture implements AutoCloseable {
  static final int NODES = 11;

  private static final double MAX_DRIFT = 0.05;

  private static final String NAME = "torture";
  private static final int MAX_PROCESSES = 15;
  private static final int MIN_PROCESSES = 5;
  private static final int BETWEEN_STEPS_MILLIS = 120;
  private static final int TROUBLE_MILLIS = 2_500;
  private static final Duration MAX_REJOIN_DELAY = Duration.ofSeconds(2);
  private static final Duration FORGET_AFTER = Duration.ofSeconds(4);
  /** How much longer a run may last if some kind of fault has not occurred yet. */
  private static final Duration MAX_EXTENSION = Duration.ofSeconds(60);

  private final Random random;
  private final TortureLog log = new TortureLog();
  private final Store store = new MemoryStore();
  private final int votes;
  private final List<ActorId> actors = IntStream.rangeClosed(1, 30).mapToObj(i -> ActorId.of("actor" + i)).toList();
  private final List<TortureMember> members = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService later = Executors.newScheduledThreadPool(2);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ClaimSampler sampler = new ClaimSampler(
      () -> members.stream().map(TortureMember::member).toList(), actors, TortureElections.ALL, log::violation);
  private final RecoveryCheck recoveryCheck = new RecoveryCheck(members, actors, store, new Keys(NAME));
  private final TortureUsers users = new TortureUsers(members, actors, store, log);
  private final TortureLocks locks = new TortureLocks(members, log);
  private final ClusterObserver observer;
  private volatile boolean calm;
  private List<Long> leaseMillis = List.of(600L, 800L, 1_000L);
  private int started;
  private int steps;
  private Duration recovery = Duration.ZERO;

  Torture(long seed) {
    random = new Random(seed);
    votes = 1 + random.nextInt(2);
    observer = ClusterObserver.open(troubledStore(), NAME);
  }

  TortureLog log() {
    return log;
  }

  @Override
  public String toString() {
    return steps + " steps, " + started + " processes, " + sampler.samples() + " samples of which " + sampler.claims()
        + " were claims, " + users.writes() + " fenced writes, recovered in " + recovery.toMillis() + " ms; " + log;
  }

  /** Starts members without faults, and waits until they form a cluster whose primary runs all actors. */
  void startWithoutFaults(int count) {
    calm = true;
    leaseMillis = List.of(MEDIUM_LEASE.leaseDuration().toMillis());
    nodes().limit(count).forEach(this::start);
    await(recoveryCheck::missing);
    TortureMember primary = primary();
    actors.forEach(actor -> primary.trackActorChange("activate " + actor, primary.member().actors().activate(actor)));
    await(recoveryCheck::missing);
  }

  String locksInUse() {
    return locks.missing(store, new Keys(NAME));
  }

  List<TortureMember> members() {
    return List.copyOf(members);
  }

  TortureMember primary() {
    return Await.present("a member is primary",
        () -> members.stream().filter(member -> member.member().isPrimary()).findFirst());
  }

  /**
   * Injects faults for the given time, and longer if some kind of fault has not occurred yet. Stops at the first
   * violation.
   */
  void run(Duration time) {
    nodes().forEach(this::start);
    Random ofUsers = new Random(random.nextLong());
    users.start(ofUsers);
    locks.start(ofUsers);
    long began = System.nanoTime();
    for (long past = 0; past < time.toNanos()
        || !log.missing().isEmpty() && past < time.plus(MAX_EXTENSION).toNanos(); past = System.nanoTime() - began) {
      step();
      users.check();
      if (!log.findings().isEmpty()) {
        return;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(BETWEEN_STEPS_MILLIS)));
    }
  }

  private void step() {
    steps++;
    switch (random.nextInt(20)) {
      case 0 -> one(member -> members.size() > MIN_PROCESSES).ifPresent(member -> close(member, Trouble.CRASHED));
      case 1, 2, 3 -> startMissing();
      case 4 -> one(member -> members.size() < MAX_PROCESSES && processesOf(member.node()) == 1).ifPresent(member -> {
        log.count(Trouble.TWIN);
        start(member.node());
      });
      case 5 -> one(member -> member.member().state() == NodeState.ACTIVE).ifPresent(member -> {
        log.count(Trouble.LEFT);
        member.track("leave", member.member().leave());
      });
      case 6, 7, 8 -> one(TortureMember::isOut).ifPresent(member -> {
        log.count(Trouble.REJOINED);
        member.track("join", member.member().join());
      });
      case 9 -> one(any -> true).ifPresent(member -> forAWhile(member, Trouble.CUT,
          one -> one.link().cut(), TortureMember::reconnect));
      case 10 -> one(member -> members.size() > MIN_PROCESSES).ifPresent(member -> forAWhile(member, Trouble.VANISHED,
          TortureMember::vanish, vanished -> close(vanished, Trouble.CRASHED)));
      case 11, 12 -> one(any -> true).ifPresent(member -> forAWhile(member, Trouble.PAUSED,
          TortureMember::pause, TortureMember::resume));
      case 13 -> one(any -> true).ifPresent(member -> forAWhile(member, Trouble.SUSPENDED,
          one -> one.clock().run(0, 1), one -> one.clock().run(1, 1)));
      case 14, 15 -> one(any -> true).ifPresent(member -> {
        log.count(Trouble.CLOCKS_DRIFTED);
        member.clock().run(rate(), rate());
      });
      case 16 -> one(member -> member.member().isPrimary()).ifPresent(member -> {
        log.count(Trouble.RESIGNED);
        member.track("resign", member.member().resign());
      });
      default -> locks.interrupt(steps);
    }
  }

  private Optional<TortureMember> one(Predicate<TortureMember> which) {
    List<TortureMember> fit = members.stream().filter(which).toList();
    return fit.isEmpty() ? Optional.empty() : Optional.of(fit.get(random.nextInt(fit.size())));
  }

  private long processesOf(NodeId node) {
    return members.stream().filter(member -> member.node().equals(node)).count();
  }

  /** Returns a random clock rate. Any two rates differ by at most {@link #MAX_DRIFT}. */
  private double rate() {
    return 1 + MAX_DRIFT * random.nextInt(3) / 2;
  }

  private void forAWhile(
      TortureMember member, Trouble trouble, Consumer<TortureMember> begin, Consumer<TortureMember> finish) {
    log.count(trouble);
    log.event(member.node().value(), member + " " + trouble);
    begin.accept(member);
    later.schedule(() -> {
      log.event(member.node().value(), member + " " + trouble + " ends");
      finish.accept(member);
    }, random.nextInt(TROUBLE_MILLIS), TimeUnit.MILLISECONDS);
  }

  private void startMissing() {
    nodes().filter(node -> processesOf(node) == 0).findFirst().ifPresent(this::start);
  }

  private static Stream<NodeId> nodes() {
    return IntStream.rangeClosed(1, NODES).mapToObj(i -> NodeId.of("t" + i));
  }

  /** Returns a configuration with a random lease, and a failure timeout close to the shortest legal one. */
  private MembershipConfig config() {
    long lease = leaseMillis.get(random.nextInt(leaseMillis.size()));
    Duration timeout = Duration.ofNanos((long) Math.ceil(lease * 1e6 * 1.1 * (1 + MAX_DRIFT)) + 1)
        .plus(MembershipConfig.MARGIN);
    return new MembershipConfig(Duration.ofMillis(lease), timeout, MAX_DRIFT, Duration.ofMillis(600), votes, 4);
  }

  private Store troubledStore() {
    return new TroubledStore(store, new Random(random.nextLong()), log, () -> calm, later);
  }

  private void start(NodeId node) {
    log.count(Trouble.STARTED);
    DriftingClock clock = new DriftingClock();
    clock.run(rate(), rate());
    HookedLink link = new HookedLink(troubledStore());
    HostileCode code = new HostileCode(node, new Random(random.nextLong()), log, () -> calm, threads, later);
    MembershipConfig config = config();
    MemberSettings settings = MemberSettings.of(config).withDrainTimeout(Duration.ofSeconds(2))
        .withRejoinDelay(MAX_REJOIN_DELAY).withForgetAfter(FORGET_AFTER);
    ClusterMember member =
        code.addTo(ClusterMember.builder(NAME, node, link)).clock(clock).wallClock(clock).config(config)
            .settings(settings).start();
    TortureMember process = new TortureMember(++started, member, link, clock, code, log);
    code.serves(process);
    log.event(node.value(), process + " starts with lease " + config.leaseDuration());
    process.elections().begin();
    members.add(process);
    process.track("join", member.join());
  }

  /** Closes a member. Synchronized, because a scheduled crash can race with the end of the run. */
  private synchronized void close(TortureMember member, Trouble trouble) {
    if (!member.isClosed()) {
      log.count(trouble);
      log.event(member.node().value(), member + " closes");
      member.close();
      members.remove(member);
      // Unblock the member's threads so that they can end.
      member.resume();
    }
  }

  /**
   * Heals all faults and waits for recovery. Then makes all members leave, and checks that no request or thread
   * remains. A wait that times out is a violation.
   */
  void end() {
    calm = true;
    members.forEach(TortureMember::heal);
    users.close();
    locks.stop();
    List.copyOf(members).stream().filter(TortureMember::isVanishing).forEach(member -> close(member, Trouble.CRASHED));
    for (TortureMember member : members) {
      if (processesOf(member.node()) > 1) {
        close(member, Trouble.CRASHED);
      }
    }
    while (members.size() < MIN_PROCESSES) {
      startMissing();
    }
    members.forEach(member -> member.elections().resign());
    long began = System.nanoTime();
    await(() -> {
      // Rejoin all members that are out of the cluster. A member may drop out even now, on discovering that another
      // process, since closed, took over its node id.
      members.stream().filter(TortureMember::isOut)
          .forEach(member -> member.track("join", member.member().join()));
      return recoveryCheck.missing();
    });
    await(() -> TortureElections.missing(members));
    await(this::locksInUse);
    await(() -> recoveryCheck.unknownTo(observer));
    recovery = Duration.ofNanos(System.nanoTime() - began);
    members.forEach(member -> await(() -> recoveryCheck.complaints(member)));
    users.check();
    members.forEach(member -> member.track("leave", member.member().leave()));
    await(recoveryCheck::open);
    List.copyOf(members).forEach(member -> close(member, Trouble.CRASHED));
    await(() -> nodes().flatMap(node -> threadNames(NAME, node).stream()).collect(Collectors.joining(" ")));
  }

  /** Waits until the description of unmet conditions is empty, and records a violation on a timeout. */
  private void await(Supplier<String> missing) {
    try {
      Await.until(missing, () -> missing.get().isEmpty());
    } catch (AssertionError e) {
      log.violation("during recovery: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    calm = true;
    members.forEach(TortureMember::heal);
    users.close();
    locks.close();
    members.forEach(member -> close(member, Trouble.CRASHED));
    observer.close();
    sampler.close();
    later.shutdownNow();
    threads.shutdownNow();
    store.close();
  }
}
