package dev.rollcall.tools.simulate.cluster;

import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipConfig;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.runtime.RunningMember.Assembly;
import dev.rollcall.runtime.placement.Packing;
import dev.rollcall.store.memory.DelayedStore.Latency;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Applications with default settings whose result depends on timing or cost, so they run in virtual time and report
 * counts. Each instance runs one program on one build.
 */
public final class SimulatedPrograms implements AutoCloseable {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration ROUND_TRIP = Duration.ofMillis(2);
  private static final ActorId SHARD = ActorId.of("shard");
  private static final ActorFactory IDLE_WORKERS = (actor, fence) -> () -> {};

  private final MemberBuild build;
  private final Fleet fleet = Fleets.checked(CONFIG, false, 1);

  public SimulatedPrograms(MemberBuild build) {
    this.build = build;
  }

  /** 60 handlers of 200 ms each wait for a shard that is opening. */
  public String coldBurst() {
    Actors actors = join(builder -> builder.actorFactory((shard, fence) -> {
      block(500);
      return () -> {};
    })).api().actors();
    await(actors.place(SHARD));
    List<CompletableFuture<Void>> replies =
        IntStream.range(0, 60).mapToObj(i -> actors.worker(SHARD, Object.class).thenRun(() -> block(200))).toList();
    fleet.time().pass(Duration.ofMillis(800));
    return "answered within 800 ms: " + succeeded(replies);
  }

  /** One handler of 15 ms is among 4,000 of 0.02 ms. */
  public String quickHandlers() {
    return backlog(false, 4_000, i -> i == 3_000 ? Duration.ofMillis(15) : Duration.ofNanos(20_000));
  }

  /** 40 handlers of 5 ms rely on their order. Releases before preview 7 ignore the option for that. */
  public String orderedBacklog() {
    return backlog(true, 40, i -> Duration.ofMillis(5));
  }

  private String backlog(boolean isStrict, int count, IntFunction<Duration> durations) {
    Actors actors = join(builder -> builder.strictHandlerOrder(isStrict).actorFactory((shard, fence) -> {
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
  public String packing() {
    AtomicBoolean hasRestarted = new AtomicBoolean();
    UnaryOperator<MemberBuilder> host = builder -> builder.placement(new Packing(200)).rebalance(true)
        .actorFactory((shard, fence) -> () -> hasRestarted.set(true));
    join(host);
    placeShards(join(host), 340);
    fleet.time().pass(CONFIG.leaseDuration().multipliedBy(15));
    return hasRestarted.get() ? "restarts actors" : "at rest";
  }

  /** A host crashes, and the strategy's service is down for a lease. It also bans a client after 50 calls. */
  public String rateLimitedStrategy() {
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
  public String scaleFromZero() {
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
  public String busyStore() {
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
  public String closeWithLookups() {
    List<Runnable> neverRun = new ArrayList<>();
    FleetMember member = joinWith(all -> new Assembly(all.context(), all.settings(),
        Environments.withWorkers(all.environment(), neverRun::add), all.platform(), all.leaveOnClose()));
    Actors actors = member.api().actors();
    List<CompletableFuture<?>> lookups = new ArrayList<>();
    IntStream.range(0, 1000).forEach(i -> lookups.add(actors.locate(ActorId.of("shard" + i))));
    CountingQueue queue = BuildBridge.unchecked(() -> CountingQueue.replaceQueueOf(neverRun.get(0)));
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

  private FleetMember join(UnaryOperator<MemberBuilder> application) {
    return joinWith(simulated -> {
      NodeContext node = simulated.context();
      MemberBuilder builder =
          new MemberBuilder(node.keys(), node.self(), node.store()).clock(node.clock()).wallClock(node.wallClock());
      return application.apply(builder).assemble(simulated.platform());
    });
  }

  private FleetMember joinWith(UnaryOperator<Assembly> change) {
    fleet.useBuilds((node, time) -> Builds.replacing(MemberBuild.class, build, "start",
        arguments -> build.start(change.apply((Assembly) arguments[0]))));
    FleetMember member = fleet.add();
    member.latency(new Latency(ROUND_TRIP, Duration.ZERO));
    member.start();
    Fleets.await(fleet, "the member has joined", member::isMember, timeouts(fleet, 1, 0));
    return member;
  }

  private void await(CompletableFuture<?> request) {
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
