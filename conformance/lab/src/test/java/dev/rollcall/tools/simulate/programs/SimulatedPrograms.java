package dev.rollcall.tools.simulate.programs;

import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.Assembly;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.runtime.placement.Packing;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.cluster.SimulatedThreads;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Applications with default settings whose result depends on timing or cost, so they run in virtual time and report
 * counts. Each instance runs one program.
 */
final class SimulatedPrograms implements AutoCloseable {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration ROUND_TRIP = Duration.ofMillis(2);
  private static final ActorId SHARD = ActorId.of("shard");
  private static final ActorFactory IDLE_WORKERS = (actor, fence) -> () -> {};
  private static final MembershipListener OVERSIZED_BUFFER = new MembershipListener() {
    @Override
    public void joined(NodeId node, MembershipView view) {
      runOutOfMemory();
    }
  };

  private final Fleet fleet = Fleets.checked(CONFIG, false, 1);

  /** The handlers of 60 threads, of 200 ms each, wait for a shard that is opening. */
  String coldBurst() {
    FleetMember host = join(builder -> builder.actorFactory((shard, fence) -> {
      block(500);
      return () -> {};
    }));
    Actors actors = host.api().actors();
    await(actors.place(SHARD));
    List<CompletableFuture<Void>> replies = new ArrayList<>();
    IntStream.range(0, 60).forEach(i -> host.simulated().threads().start("caller " + i,
        () -> replies.add(actors.worker(SHARD, Object.class).thenRun(() -> block(200)))));
    fleet.time().pass(Duration.ofMillis(800));
    return "answered within 800 ms: " + succeeded(replies);
  }

  /** One handler of 15 ms is among 4,000 of 0.02 ms. */
  String quickHandlers() {
    return backlog(4_000, i -> i == 3_000 ? Duration.ofMillis(15) : Duration.ofNanos(20_000));
  }

  /** 40 handlers of 5 ms rely on their order. */
  String orderedBacklog() {
    return backlog(40, i -> Duration.ofMillis(5));
  }

  private String backlog(int count, IntFunction<Duration> durations) {
    Actors actors = join(builder -> builder.actorFactory((shard, fence) -> {
      block(500);
      return () -> {};
    })).api().actors();
    await(actors.place(SHARD));
    List<Integer> beginsAndEnds = new ArrayList<>();
    IntStream.range(0, count).mapToObj(i -> actors.worker(SHARD, Object.class).thenRun(() -> {
      beginsAndEnds.add(i);
      fleet.time().sleep(durations.apply(i).toNanos());
      beginsAndEnds.add(i);
    })).toList().forEach(this::await);
    return beginsAndEnds.equals(beginsAndEnds.stream().sorted().toList()) ? "in order" : "out of order";
  }

  /** Two hosts rebalance with a strategy that fills the fullest node first. */
  String packing() {
    AtomicBoolean hasRestarted = new AtomicBoolean();
    UnaryOperator<MemberBuilder> host = builder -> builder.placement(new Packing(200)).rebalance(true)
        .actorFactory((shard, fence) -> () -> hasRestarted.set(true));
    join(host);
    placeShards(join(host), 340);
    fleet.time().pass(CONFIG.leaseDuration().multipliedBy(15));
    return hasRestarted.get() ? "restarts actors" : "at rest";
  }

  /** A host crashes, and the strategy's service is down for a lease. It also bans a client after 50 calls. */
  String rateLimitedStrategy() {
    AtomicBoolean isDown = new AtomicBoolean();
    AtomicInteger calls = new AtomicInteger();
    UnaryOperator<MemberBuilder> host = builder -> builder.actorFactory(IDLE_WORKERS).placement((candidates, loads) -> {
      if (calls.incrementAndGet() > 50 || isDown.get()) {
        throw new IllegalStateException("the scheduler refuses");
      }
      return new LeastLoaded().choose(candidates, loads);
    });
    FleetMember first = join(host);
    placeShards(first, 100);
    FleetMember second = join(host);
    calls.set(0);
    isDown.set(true);
    first.crash();
    Fleets.await(fleet, "the strategy is called", () -> calls.get() > 0, timeouts(fleet, 2, 0));
    fleet.time().pass(CONFIG.leaseDuration());
    isDown.set(false);
    fleet.time().pass(CONFIG.leaseDuration());
    return "running: " + second.api().actors().count();
  }

  private void placeShards(FleetMember member, int count) {
    IntStream.range(0, count).mapToObj(i -> member.api().actors().place(ActorId.of("shard" + i))).toList()
        .forEach(this::await);
  }

  /** The only host leaves, and the strategy asks for a new one when it is offered none. */
  String scaleFromZero() {
    AtomicBoolean needsHost = new AtomicBoolean();
    PlacementStrategy strategy = (candidates, loads) -> {
      needsHost.compareAndSet(false, loads.isEmpty());
      return new LeastLoaded().choose(candidates, loads);
    };
    UnaryOperator<MemberBuilder> host = builder -> builder.placement(strategy).actorFactory(IDLE_WORKERS);
    Actors gateway = join(builder -> builder.placement(strategy).hostsActors(false)).api().actors();
    FleetMember first = join(host);
    IntStream.range(0, 8).forEach(i -> await(gateway.place(ActorId.of("shard" + i))));
    await(first.leave());
    fleet.time().pass(CONFIG.leaseDuration());
    if (needsHost.get()) {
      join(host);
    }
    fleet.time().pass(CONFIG.leaseDuration());
    return "running: " + fleet.members().stream().mapToInt(member -> member.api().actors().count()).sum();
  }

  /** The store grants read versions after 4 s, which is longer than the timeout of a step. */
  String busyStore() {
    FleetMember host = join(builder -> builder.actorFactory(IDLE_WORKERS));
    ClusterMember member = host.api();
    await(member.actors().activate(SHARD));
    host.latency(new Latency(ROUND_TRIP, Duration.ofSeconds(4)));
    List<CompletableFuture<?>> requests = List.of(member.lock("invoices").acquireAsync(),
        member.election("reports").campaign(), member.actors().activate(ActorId.of("new")),
        member.actors().deactivate(SHARD));
    fleet.time().pass(Duration.ofSeconds(5));
    return "succeeded within 5 s: " + succeeded(requests);
  }

  /** A member is closed with lookups queued. If it searches the queue for each, closing takes quadratic time. */
  String closeWithLookups() throws ReflectiveOperationException {
    List<Runnable> neverRun = new ArrayList<>();
    FleetMember member = joinWith(all -> new Assembly(all.context(), all.settings(),
        Environments.withWorkers(all.environment(), neverRun::add), all.platform(), all.leaveOnClose()));
    Actors actors = member.api().actors();
    List<CompletableFuture<?>> lookups = new ArrayList<>();
    IntStream.range(0, 1000).forEach(i -> lookups.add(actors.locate(ActorId.of("shard" + i))));
    CountingQueue queue = CountingQueue.replaceQueueOf(neverRun.get(0));
    member.crash();
    fleet.time().pass(CONFIG.leaseDuration());
    return "cancelled: " + lookups.stream().filter(CompletableFuture::isCompletedExceptionally).count()
        + ", searches: " + queue.searches;
  }

  /** Counts the searches of a {@code ReliableExecutor}'s queue, which an application sees only as CPU time. */
  private static final class CountingQueue extends ConcurrentLinkedQueue<Object> {
    private static final long serialVersionUID = 1L;

    private int searches;

    /** @param submitted the task that the executor submits, which is a reference to one of its methods */
    static CountingQueue replaceQueueOf(Runnable submitted) throws ReflectiveOperationException {
      Field receiver = submitted.getClass().getDeclaredFields()[0];
      receiver.setAccessible(true);
      Object executor = receiver.get(submitted);
      Field waiting = executor.getClass().getDeclaredField("waiting");
      waiting.setAccessible(true);
      CountingQueue queue = new CountingQueue();
      queue.addAll((ConcurrentLinkedQueue<?>) waiting.get(executor));
      waiting.set(executor, queue);
      return queue;
    }

    @Override
    public boolean remove(Object task) {
      searches++;
      return super.remove(task);
    }
  }

  /** 400 shards open in 0.4 of a lease each, 16 at a time. The first asks for more memory than the heap has. */
  String queuedStartsAfterOom() {
    return queuedStarts(400, builder -> builder);
  }

  /** The same with 40 shards, which an actor executor opens one at a time. */
  String queuedCallbacksAfterOom() {
    Executor oneThread = SimulatedThreads.oneAtATime(task -> fleet.time().at(fleet.time().nowNanos(), task));
    return queuedStarts(40, builder -> builder.actorExecutor(oneThread));
  }

  private String queuedStarts(int count, UnaryOperator<MemberBuilder> options) {
    AtomicBoolean hasFailed = new AtomicBoolean();
    List<ActorId> shards = IntStream.range(0, count).mapToObj(i -> ActorId.of("shard" + i)).toList();
    return restartWithin(20, join(builder -> options.apply(builder).requiredActors(shards).actorFactory((id, fence) -> {
      if (!hasFailed.getAndSet(true)) {
        runOutOfMemory();
      }
      block(CONFIG.leaseDuration().toMillis() * 4 / 10);
      return () -> {};
    })));
  }

  /** An activation waits for the application's busy pool, right after an oversized allocation. */
  String busyPoolAfterOom() {
    return busyPool(0);
  }

  /** The same, ten leases after the allocation. */
  String busyPoolLongAfterOom() {
    return busyPool(10);
  }

  private String busyPool(int leasesAfterError) {
    List<Runnable> neverRun = new ArrayList<>();
    FleetMember member = join(builder -> builder.listener(OVERSIZED_BUFFER).workers(neverRun::add).hostsActors(true));
    fleet.time().pass(CONFIG.leaseDuration().multipliedBy(leasesAfterError));
    member.api().actors().activate(SHARD);
    return restartWithin(8, member);
  }

  /** After an oversized allocation, the application keeps a lock open that it has lost in a pause. */
  String heldLockAfterOom() {
    FleetMember member = join(builder -> builder.listener(OVERSIZED_BUFFER));
    await(member.api().lock("invoices").acquireAsync());
    member.pause();
    fleet.time().pass(CONFIG.leaseDuration());
    member.resume();
    return restartWithin(12, member);
  }

  /** After an oversized allocation, the placement strategy waits for its service for eight leases. */
  String slowStrategyAfterOom() {
    FleetMember member =
        join(builder -> builder.listener(OVERSIZED_BUFFER).hostsActors(true).placement((candidates, loads) -> {
          block(CONFIG.leaseDuration().toMillis() * 8);
          return new LeastLoaded().choose(candidates, loads);
        }));
    member.api().actors().place(SHARD);
    return restartWithin(9, member);
  }

  /** After an oversized allocation, one store call hangs. Every two leases, another actor opens in half a lease. */
  String stuckBesideTraffic() {
    long lease = CONFIG.leaseDuration().toMillis();
    AtomicBoolean losesCall = new AtomicBoolean();
    FleetMember member = join(store -> new ForwardingStore(store) {
      @Override
      protected Transaction wrap(Transaction transaction) {
        if (losesCall.getAndSet(false)) {
          block(20 * lease);
        }
        return transaction;
      }
    }, builder -> builder.listener(OVERSIZED_BUFFER).actorFactory((shard, fence) -> {
      block(lease / 2);
      return () -> {};
    }));
    fleet.time().pass(Duration.ofMillis(100));
    losesCall.set(true);
    member.api().actors().activate(SHARD);
    for (int i = 0; i < 6; i++) {
      fleet.time().pass(CONFIG.leaseDuration().multipliedBy(2));
      member.api().actors().activate(ActorId.of("other" + i));
    }
    return restartWithin(2, member);
  }

  /** A member becomes primary, and its metrics block for three leases while they count that event. */
  String blockedCountOfElection() {
    List<String> events = new ArrayList<>();
    AtomicBoolean blocks = new AtomicBoolean();
    FleetMember first = join(builder -> builder);
    join(builder -> builder.metrics(new MemberMetrics() {
      @Override
      public void event(String name) {
        if (name.equals("primaryElected") && blocks.getAndSet(false)) {
          block(CONFIG.leaseDuration().toMillis() * 3);
        }
      }
    }).listener(new MembershipListener() {
      @Override
      public void primaryElected(PrimaryInfo primary) {
        events.add("primaryElected");
      }

      @Override
      public void leaseLost() {
        events.add("leaseLost");
      }
    }));
    fleet.time().pass(CONFIG.leaseDuration());
    events.clear();
    blocks.set(true);
    await(first.leave());
    fleet.time().pass(CONFIG.leaseDuration().multipliedBy(4));
    return events.stream().distinct().toList().toString();
  }

  private static void runOutOfMemory() {
    throw new OutOfMemoryError("Requested array size exceeds VM limit");
  }

  private String restartWithin(int leases, FleetMember member) {
    return fleet.passUntil(() -> member.api().health().needsRestart(), CONFIG.leaseDuration().multipliedBy(leases))
        .isPresent() ? "needs a restart" : "no restart";
  }

  /** A firewall keeps n4 out. The other three stop for five failure timeouts, and start again. */
  String keptOutDuringMaintenance() {
    List<FleetMember> sound = withKeptOutNode(3);
    sound.forEach(member -> await(member.leave()));
    fleet.time().pass(timeouts(fleet, 5, 0));
    sound.forEach(member -> {
      member.crash();
      startAwaitingProbes(member);
    });
    return viewAfterFifteenLeases();
  }

  /** n2 is kept out until the only member has left. Its address works from then on, but no peer can show that. */
  String healedJoinerAlone() {
    healKeptOutNode();
    return viewAfterFifteenLeases();
  }

  private FleetMember healKeptOutNode() {
    FleetMember first = withKeptOutNode(1).get(0);
    await(first.leave());
    fleet.network().heal(first, fleet.node(2));
    return fleet.node(2);
  }

  /** That healed node serves alone, and a process with a wrong secret starts beside it. */
  String wrongSecret() {
    return besideWrongSecret(wrong -> wrong);
  }

  /** The same, but that process is restarted because it does not become ready. */
  String wrongSecretRestarts() {
    return besideWrongSecret(wrong -> {
      wrong.crash();
      return wrong;
    });
  }

  /** The same, but its replacement has a new id. */
  String wrongSecretRenamed() {
    return besideWrongSecret(wrong -> {
      wrong.crash();
      return fleet.add();
    });
  }

  /** @param next returns the node that has the wrong secret for the next 2.5 leases */
  private String besideWrongSecret(UnaryOperator<FleetMember> next) {
    FleetMember sound = healKeptOutNode();
    Fleets.await(fleet, "the healed node serves", sound::isPrimary, timeouts(fleet, 6, 0));
    FleetMember wrong = fleet.add();
    for (int i = 0; i < 7; i++) {
      fleet.network().partition(sound, wrong);
      if (!wrong.isRunning()) {
        startAwaitingProbes(wrong);
      }
      if (fleet.passUntil(() -> !sound.isPrimary(), CONFIG.leaseDuration().multipliedBy(5).dividedBy(2)).isPresent()) {
        return "leaves";
      }
      wrong = next.apply(wrong);
    }
    return "stays";
  }

  /** Starts the given number of sound members, which it returns, and one more node that their probes do not reach. */
  private List<FleetMember> withKeptOutNode(int count) {
    fleet.network().enableProbes();
    List<FleetMember> sound = Stream.generate(fleet::add).limit(count).toList();
    sound.forEach(member -> await(startAwaitingProbes(member)));
    FleetMember firewalled = fleet.add();
    sound.forEach(member -> fleet.network().partitionOneWay(member, firewalled));
    startAwaitingProbes(firewalled);
    fleet.time().pass(CONFIG.leaseDuration().multipliedBy(3));
    return sound;
  }

  private static CompletableFuture<?> startAwaitingProbes(FleetMember member) {
    member.launch(builder -> {});
    return member.rejoin();
  }

  private String viewAfterFifteenLeases() {
    fleet.time().pass(CONFIG.leaseDuration().multipliedBy(15));
    return "members: " + fleet.registry().view().members();
  }

  Fleet fleet() {
    return fleet;
  }

  FleetMember join(UnaryOperator<MemberBuilder> application) {
    return join(store -> store, application);
  }

  private FleetMember join(UnaryOperator<Store> link, UnaryOperator<MemberBuilder> application) {
    return joinWith(simulated -> {
      NodeContext node = simulated.context();
      MemberBuilder builder = new MemberBuilder(node.keys(), node.self(), link.apply(node.store()))
          .clock(node.clock()).wallClock(node.wallClock());
      return application.apply(builder).assemble(simulated.platform());
    });
  }

  FleetMember joinWith(UnaryOperator<Assembly> change) {
    fleet.useBuilds((node, time) -> Builds.replacing(MemberBuild.class, MemberActions.STANDARD, "start",
        arguments -> MemberActions.STANDARD.start(change.apply((Assembly) arguments[0]))));
    FleetMember member = fleet.add();
    member.latency(new Latency(ROUND_TRIP, Duration.ZERO));
    member.start();
    Fleets.await(fleet, "the member has joined", member::isMember, timeouts(fleet, 1, 0));
    return member;
  }

  void await(CompletableFuture<?> request) {
    Fleets.await(fleet, "the request is complete", request::isDone, CONFIG.leaseDuration());
    request.join();
  }

  private void block(long millis) {
    fleet.time().sleep(Duration.ofMillis(millis).toNanos());
  }

  private static long succeeded(List<? extends CompletableFuture<?>> requests) {
    return requests.stream().filter(each -> each.isDone() && !each.isCompletedExceptionally()).count();
  }

  /** Ends all processes, and advances time so that their blocked threads finish. */
  @Override
  public void close() {
    fleet.shutDown();
  }
}
