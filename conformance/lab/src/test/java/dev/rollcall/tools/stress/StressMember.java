package dev.rollcall.tools.stress;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.Host;
import dev.rollcall.tools.history.MembershipRequests;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.history.RealMembers;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** One process under stress: a member with its application, store link, clocks and pending requests. Thread-safe. */
final class StressMember {
  private static final Duration FORGET_AFTER = Duration.ofSeconds(4);
  private static final List<Method> ACTOR_METHODS =
      List.of(Method.ACTIVATE, Method.DEACTIVATE, Method.PLACE, Method.MOVE, Method.LOCATE);
  private static final List<Method> ELECTION_METHODS =
      List.of(Method.CAMPAIGN, Method.SERVE, Method.RESIGN, Method.RESIGN, Method.LEADER);

  private final StressCluster cluster;
  private final Chaos chaos;
  private final NodeId node;
  private final int number;
  private final Set<Default> defaults = EnumSet.noneOf(Default.class);
  private final DriftingClock clock = new DriftingClock();
  private final HookedLink link;
  private final HostileCode code;
  private final Application application;
  private final MembershipRequests requests;
  private final ClusterMember member;
  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile boolean hasVanished;
  private volatile boolean hasCloseTimedOut;
  private boolean isPaused;

  /** How the application runs its actors. */
  enum ActorStyle {
    FACTORY, FACTORY_ON_EXECUTOR
  }

  private record Pending(String call, CompletableFuture<?> future) {}

  /** @param number unique within the cluster */
  StressMember(StressCluster cluster, NodeId node, int number, List<Default> givenDefaults) {
    this.cluster = cluster;
    this.chaos = cluster.chaos();
    this.node = node;
    this.number = number;
    this.link = new HookedLink(cluster.newLink());
    this.code = new HostileCode(chaos, this::log);
    defaults.addAll(givenDefaults);
    drawDefaults();
    ActorStyle style = chaos.pick(List.of(ActorStyle.values()));
    HostileCallbacks callbacks = new HostileCallbacks(cluster, this, style);
    this.application = new Application(cluster.history(), node, false, callbacks);
    this.member = builder(style).listener(application.listener(callbacks.listener())).start();
    this.requests = RealMembers.requests(cluster.history(), member);
    log("starts with " + style + ", a lease of " + member.config().leaseDuration() + " and the defaults " + defaults);
  }

  private void drawDefaults() {
    EnumSet.range(Default.LEAVE_ON_CLOSE, Default.WARM_UP).stream()
        .filter(option -> chaos.happens(option == Default.LEAVE_ON_CLOSE ? 0.6 : 0.2)).forEach(defaults::add);
    if (cluster.shape().hasDefaultTimeouts()) {
      // These clocks drift more than the default allows, and the hook would hang for longer than a round.
      defaults.addAll(List.of(Default.TIMEOUTS, Default.CLOCKS, Default.DRAIN));
    }
    defaults.forEach(chaos::count);
  }

  private boolean overrides(Default option) {
    return !defaults.contains(option);
  }

  private ClusterMember.Builder builder(ActorStyle style) {
    ClusterMember.Builder builder = ClusterMember.builder(StressCluster.KEYS.cluster(), node, link);
    code.addExecutorsTo(builder);
    if (style == ActorStyle.FACTORY_ON_EXECUTOR) {
      builder.actorExecutor(code::execute);
    }
    EnumSet.allOf(Default.class).stream().filter(this::overrides).forEach(option -> override(option, builder));
    return builder;
  }

  private ClusterMember.Builder override(Default option, ClusterMember.Builder builder) {
    return switch (option) {
      case LEAVE_ON_CLOSE -> builder.leaveOnClose(Duration.ZERO);
      case ACTOR_FACTORY -> builder.actorFactory(application::openWorker);
      case PLACEMENT -> builder.placement(code::choose);
      case METRICS -> builder.metrics(code.metrics());
      case DRAIN -> builder.drain(code::drain);
      case CLOCKS -> builder.clock(clock).wallClock(clock);
      case WARM_UP -> builder.warmUp(false);
      case TIMEOUTS -> {
        MembershipConfig config = cluster.newConfig();
        yield builder.config(config).settings(MemberSettings.of(config).withDrainTimeout(cluster.shape().drainTimeout())
            .withRejoinDelay(cluster.shape().rejoinDelay()).withForgetAfter(FORGET_AFTER));
      }
    };
  }

  /** Connects the application to the member, and joins. */
  void begin() {
    drift();
    // The member's clocks can stop or differ, so the history times leases and drains by one that outruns both.
    DriftingClock fastest = new DriftingClock();
    fastest.run(1 + StressCluster.MAX_DRIFT, 1);
    application.attach(new Host(member.actors(), member::election, fastest, () -> member.leaseLeft().toNanos(),
        cluster.shape().drainTimeout()));
    if (!hostsActors()) {
      application.hostsNoActors();
    }
    application.strategyMayThrow(HostileCode::isFailureOfStrategy);
    // The last election has no listener, so that some terms have no work at all.
    StressCluster.OCCASIONAL.subList(0, StressCluster.OCCASIONAL.size() - 1).forEach(application::listen);
    runJob(StressCluster.STEADY);
    join();
  }

  ClusterMember api() {
    return member;
  }

  Application application() {
    return application;
  }

  NodeId node() {
    return node;
  }

  HookedLink link() {
    return link;
  }

  DriftingClock clock() {
    return clock;
  }

  void log(String event) {
    cluster.events().add(node, this + " " + event);
  }

  CompletableFuture<?> join() {
    return join(member::join);
  }

  CompletableFuture<?> join(Supplier<CompletableFuture<MembershipView>> call) {
    CompletableFuture<?> joined = application.join(() -> requests.join(call));
    track("join", joined);
    return joined;
  }

  void leave() {
    track("leave", application.leave(() -> requests.leave(member::leave)));
  }

  void resign() {
    track("resign", requests.resign(member::resign));
  }

  void runJob(Name election) {
    application.runJob(election, () -> Thread.sleep(Long.MAX_VALUE));
  }

  /** Calls a random method of the actor or election. */
  Application.Request call(Name name) {
    return call(chaos.pick(name.isElection() ? ELECTION_METHODS : ACTOR_METHODS), name);
  }

  /** A process without a factory only locates an actor that it should activate, because it could not run it. */
  Application.Request call(Method wanted, Name name) {
    Method method = wanted == Method.ACTIVATE && !hostsActors() ? Method.LOCATE : wanted;
    Application.Request request = application.call(method, name, chaos.pick(cluster.shape().nodes()));
    request.future().thenRun(() -> chaos.count(method));
    request.future().thenRun(() -> mayCloseFrom(Caller.STAGE, 0.001));
    track(method + " of " + name, request.future());
    return request;
  }

  private void track(String call, CompletableFuture<?> future) {
    Pending request = new Pending(call, future);
    pending.add(request);
    future.whenComplete((value, failure) -> pending.remove(request));
  }

  List<String> pendingCalls() {
    return pending.stream().map(Pending::call).toList();
  }

  /** Returns whether the process is no member, and has not asked to become one. */
  boolean isOut() {
    return member.state() == NodeState.LEFT && !pendingCalls().contains("join");
  }

  /** Gives the clocks random rates, within the drift that the configuration allows. */
  void drift() {
    List<Double> rates = List.of(1.0, 1 + StressCluster.MAX_DRIFT / 2, 1 + StressCluster.MAX_DRIFT);
    clock.run(chaos.pick(rates), chaos.pick(rates));
  }

  /** Blocks each thread of the process at its next store call, until {@link #resume}. */
  synchronized void pause() {
    if (!isPaused) {
      isPaused = true;
      link.pause();
    }
  }

  synchronized void resume() {
    if (isPaused) {
      isPaused = false;
      link.resume();
    }
  }

  /** Cuts the store link permanently. */
  void vanish() {
    hasVanished = true;
    link.cut();
  }

  void reconnect() {
    if (!hasVanished) {
      link.heal();
    }
  }

  /** Ends the temporary faults: a cut link, a pause and clock drift. */
  void heal() {
    reconnect();
    resume();
    clock.run(1, 1);
  }

  boolean hostsActors() {
    return overrides(Default.ACTOR_FACTORY);
  }

  boolean leavesOnClose() {
    return !overrides(Default.LEAVE_ON_CLOSE);
  }

  void mayCloseFrom(Caller caller, double probability) {
    if (chaos.happens(probability)) {
      closeFrom(caller);
    }
  }

  /** Closes the member from its own work. Another thread then closes it again, and waits until it has stopped. */
  void closeFrom(Caller caller) {
    log("closes from " + caller);
    if (leavesOnClose()) {
      chaos.count(caller);
    }
    closeMember();
    chaos.execute(this::close);
  }

  /** Closes the member, which must complete its pending requests. Idempotent. */
  void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    List<Pending> requests = List.copyOf(pending);
    long began = System.nanoTime();
    closeMember();
    hasCloseTimedOut = System.nanoTime() - began >= member.config().stepTimeout().toNanos();
    if (!hasCloseTimedOut) {
      application.closed();
    }
    requests.forEach(request -> cluster.history().require(request.future.isDone(), Guarantee.FUTURES_COMPLETE,
        () -> this + " is closed, but " + request.call + " is pending"));
    // Unblock the member's threads so that they can end.
    resume();
  }

  private void closeMember() {
    code.memberCloses();
    application.askedToClose();
    if (leavesOnClose()) {
      application.leavesOnClose();
    }
    member.close();
  }

  /** Records a close that timed out. Until the cluster is at rest, a callback that was dispatched may still begin. */
  void recordLateClose() {
    if (hasCloseTimedOut) {
      hasCloseTimedOut = false;
      application.closed();
    }
  }

  boolean isClosed() {
    return isClosed.get();
  }

  @Override
  public String toString() {
    return node + "/" + number;
  }
}
