package dev.rollcall.tools.simulate.upgrade;

import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.runtime.Assembly;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.Platform.Wait;
import dev.rollcall.runtime.Platform;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.tools.compatibility.Release;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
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

  /** The methods of the previous release's {@code RunningMember} that are not in {@link ClusterMember}. */
  private interface PreviousMember {
    ProcessState process();

    void request(Class<?> action, NodeId target);
  }

  @Override
  public Started start(Assembly assembly) {
    Assembly adapted = new Assembly(assembly.context(), assembly.settings(), withPoolByName(assembly.environment()),
        withTranslatedWaits(assembly.platform()), assembly.leaveOnClose());
    Object protocol = call("protocol.Protocol", "standard");
    Object running = invoke(toPrevious.named("runtime.RunningMember$Assembly", adapted), "start", protocol,
        constant("migration.ActorActions", "STANDARD"));
    PreviousMember member = toCurrent.as(PreviousMember.class, running);
    // An application of the previous release cannot request an action that was added later.
    return new Started(toCurrent.as(ClusterMember.class, running), member::process,
        request -> action(protocol, request.action())
            .ifPresent(action -> member.request(action.getClass(), request.target().orElse(null))));
  }

  private static Optional<Object> action(Object protocol, String name) {
    return Optional.ofNullable(
        BuildBridge.unchecked(() -> protocol.getClass().getMethod("action", String.class).invoke(protocol, name)));
  }

  /** Lets the pool accept the previous release's {@code Purpose}, which is another class. */
  @SuppressWarnings("unchecked")
  private static MemberEnvironment withPoolByName(MemberEnvironment current) {
    Function<Enum<?>, Executor> byName = purpose -> current.executors().pool().apply(Purpose.valueOf(purpose.name()));
    return new MemberEnvironment(current.code(),
        current.executors().withPool((Function<Purpose, Executor>) (Function<?, Executor>) byName), current.options());
  }

  /** Lets the platform accept the previous release's {@code Wait}, which is another interface. */
  @SuppressWarnings("unchecked")
  private Platform withTranslatedWaits(Platform current) {
    BiPredicate<Object, Duration> await =
        (wait, atMost) -> current.await().test(toCurrent.as(Wait.class, wait), atMost);
    return new Platform(current.loop(), current.timer(), current.listener(), current.pool(), current.closer(),
        (BiPredicate<Wait, Duration>) (BiPredicate<?, Duration>) await, current.random(), current.tokens(),
        current.supervisor(), current.shutdown());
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

  /** Calls a method of an object of the previous release, and converts neither the arguments nor the result. */
  private static Object invoke(Object object, String method, Object... arguments) {
    return BuildBridge.unchecked(() -> BuildBridge.method(object.getClass(), method, arguments.length)
        .invoke(object, arguments));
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
