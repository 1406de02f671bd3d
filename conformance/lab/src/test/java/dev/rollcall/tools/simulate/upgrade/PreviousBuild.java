package dev.rollcall.tools.simulate.upgrade;

import dev.rollcall.Actors;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberHealth;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.PrimaryFence;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.Platform;
import dev.rollcall.runtime.RunningMember.Assembly;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.tools.compatibility.Release;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The previous release of Rollcall, loaded by its own class loader because its class names match the current ones. Only
 * the store packages are shared. Thread-safe.
 */
final class PreviousBuild implements MemberBuild {
  private final Loader loader;
  private final BuildBridge toPrevious;
  private final BuildBridge toCurrent;

  PreviousBuild() {
    this.loader = new Loader(BuildBridge.unchecked(Release.PREVIOUS.library().toUri()::toURL));
    this.toPrevious = new BuildBridge(loader, Map.of(
        "protocol.schema.Keys", keys -> create("protocol.schema.Keys", Fleet.CLUSTER),
        "protocol.journal.Journal", journal -> journal == Journal.OFF ? constant("protocol.journal.Journal", "OFF")
            : call("protocol.journal.Journal", "keeping", Duration.ofDays(1)),
        "PlacementStrategy", this::previousStrategy,
        "runtime.loop.Supervisor", supervisor -> previousSupervisor((Supervisor) supervisor)));
    this.toCurrent = toPrevious.back(PreviousBuild.class.getClassLoader(), Map.of(
        // Substitute an empty heartbeat history: it cannot be copied between builds, and no check needs it.
        "detector.HeartbeatHistory", history -> HeartbeatHistory.NONE,
        "MembershipView", this::currentView));
  }

  private interface PreviousView {
    long number();

    SortedSet<NodeId> members();

    long incarnation(NodeId node);
  }

  /** Also copies the incarnations, which are not a component of the record. */
  private MembershipView currentView(Object view) {
    PreviousView previous = toCurrent.as(PreviousView.class, view);
    return new MembershipView(previous.number(), previous.members(), previous::incarnation);
  }

  private Object previousStrategy(Object strategy) {
    return strategy instanceof LeastLoaded ? create("LeastLoaded")
        : BuildBridge.unchecked(() -> toPrevious.as(loader.type("PlacementStrategy"), strategy));
  }

  private Object previousSupervisor(Supervisor current) {
    return create("runtime.loop.Supervisor", (Consumer<Throwable>) current::report,
        toPrevious.named("runtime.loop.ThreadScheduler", current.scheduler()));
  }

  @Override
  public boolean isCurrent() {
    return false;
  }

  @Override
  public Started start(Assembly assembly) {
    NodeContext context = assembly.context();
    Driver driver = open(Driver.class, "runtime.MemberDriver", toPrevious.same(context),
        call("protocol.Protocol", "standard"), constant("migration.ActorActions", "STANDARD"),
        toPrevious.same(assembly.settings()),
        toPrevious.named("runtime.MemberEnvironment", withPoolByName(assembly.environment())));
    Platform platform = assembly.platform();
    platform.timer().start(driver::runTimers, () -> {});
    platform.loop().start(driver::run, () -> {
      driver.close();
      platform.timer().end();
    });
    return new Started((ClusterMember) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {ClusterMember.class}, (proxy, method, arguments) -> switch (method.getName()) {
          case "join" -> woken(platform, driver.join());
          case "leave" -> woken(platform, driver.leave());
          case "state" -> driver.state();
          case "health" -> driver.health();
          case "view" -> driver.process().view();
          case "primary" -> driver.primary();
          case "isPrimary" -> driver.process().isPrimary(context.reading());
          case "fence" -> Optional.of(driver.process()).filter(process -> process.isPrimary(context.reading()))
              .map(process -> PrimaryFence.of(context, process));
          case "actors" -> driver.actors();
          case "election" -> driver.election((String) arguments[0]);
          case "lock" -> driver.lock((String) arguments[0]);
          case "hashCode" -> System.identityHashCode(proxy);
          case "equals" -> proxy == arguments[0];
          default -> throw new UnsupportedOperationException(method.getName());
        }), driver::process, request -> {
          throw new UnsupportedOperationException("the previous release cannot take the request " + request);
        });
  }

  /** Lets the pool accept the previous release's {@code Purpose}, which is another class. */
  @SuppressWarnings("unchecked")
  private static MemberEnvironment withPoolByName(MemberEnvironment current) {
    Function<Enum<?>, Executor> byName = purpose -> current.executors().pool().apply(Purpose.valueOf(purpose.name()));
    return new MemberEnvironment(current.code(),
        current.executors().withPool((Function<Purpose, Executor>) (Function<?, Executor>) byName), current.options());
  }

  private static <T> T woken(Platform platform, T result) {
    platform.loop().wake();
    return result;
  }

  /** The methods of the previous release's {@code MemberDriver} that a simulated process needs. */
  public interface Driver {
    long run();

    long runTimers();

    CompletableFuture<MembershipView> join();

    CompletableFuture<Void> leave();

    ProcessState process();

    NodeState state();

    MemberHealth health();

    Optional<PrimaryInfo> primary();

    Actors actors();

    Election election(String name);

    ClusterLock lock(String name);

    void close();
  }

  /** Instantiates a class of the previous release, and adapts it to an interface that uses the current types. */
  <T> T open(Class<T> as, String type, Object... arguments) {
    return toCurrent.as(as, create(type, arguments));
  }

  private Object create(String type, Object... arguments) {
    return BuildBridge.unchecked(() -> {
      for (var constructor : loader.type(type).getConstructors()) {
        if (constructor.getParameterCount() == arguments.length) {
          return constructor.newInstance(arguments);
        }
      }
      throw new NoSuchMethodException(type);
    });
  }

  /** Calls a static method of the previous release. */
  private Object call(String type, String method, Object... arguments) {
    return BuildBridge.unchecked(() -> BuildBridge.method(loader.type(type), method, arguments.length)
        .invoke(null, arguments));
  }

  private Object constant(String type, String name) {
    return BuildBridge.unchecked(() -> loader.type(type).getField(name).get(null));
  }

  /** Loads Rollcall's classes from the previous release, but prefers the parent for the store packages. */
  private static final class Loader extends URLClassLoader {
    Loader(URL classes) {
      super(new URL[] {classes}, PreviousBuild.class.getClassLoader());
    }

    Class<?> type(String name) throws ClassNotFoundException {
      return loadClass(BuildBridge.ROOT + name);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!BuildBridge.isTranslated(name)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
      }
    }
  }
}
