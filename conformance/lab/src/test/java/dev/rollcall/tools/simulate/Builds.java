package dev.rollcall.tools.simulate;

import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.RunningMember.Assembly;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Variants of a build, for tests of the simulator's checks. */
final class Builds {
  private Builds() {}

  static MemberBuild withEnvironment(UnaryOperator<MemberEnvironment> change) {
    return assembly -> MemberActions.STANDARD.start(with(assembly, change.apply(assembly.environment())));
  }

  /** Returns a build that runs with other settings than it was given. */
  static MemberBuild withConfig(UnaryOperator<MembershipConfig> change) {
    return assembly -> {
      NodeContext given = assembly.context();
      NodeContext context = new NodeContext(given.self(), given.address(), given.tags(), given.hosting(), given.keys(),
          given.store(), given.clock(), given.wallClock(), given.reachability(), change.apply(given.config()),
          given.tokens(), given.journal());
      return MemberActions.STANDARD.start(new Assembly(
          context, assembly.settings(), assembly.environment(), assembly.platform(), assembly.leaveOnClose()));
    };
  }

  static MemberBuild withProbes(UnaryOperator<PeerProbes> change) {
    return withEnvironment(all -> new MemberEnvironment(all.listener(), all.actorListener(), all.metrics(),
        all.callbackExecutor(), all.actorExecutor(), all.workers(), all.executors(), all.spare(), all.triesAgain(),
        change.apply(all.probes()), all.placement(), all.balances(), all.drain(), all.random(), all.wake(),
        all.wakeTimer(), all.actorFactory(), all.supervisor(), all.requiredActors(), all.startTimeout(),
        all.strictHandlerOrder(), all.joinAwaitsProbes()));
  }

  static Assembly with(Assembly assembly, MemberEnvironment environment) {
    return new Assembly(
        assembly.context(), assembly.settings(), environment, assembly.platform(), assembly.leaveOnClose());
  }

  /** Returns a build in which one method of the public API is replaced. */
  static MemberBuild answering(String method, Function<MemberBuild.Started, Function<Object[], Object>> replacement) {
    return assembly -> {
      MemberBuild.Started real = MemberActions.STANDARD.start(assembly);
      return new MemberBuild.Started(
          replacing(ClusterMember.class, real.api(), method, replacement.apply(real)), real.state(), real.requests());
    };
  }

  /** Returns a build in which {@link ClusterLock#acquireAsync} is replaced. */
  static MemberBuild acquiring(Function<ClusterLock, CompletableFuture<ClusterLock.Held>> acquire) {
    return answering("lock", real -> arguments -> {
      ClusterLock lock = real.api().lock((String) arguments[0]);
      return replacing(ClusterLock.class, lock, "acquireAsync", none -> acquire.apply(lock));
    });
  }

  static <T> T replacing(Class<T> type, T target, String name, Function<Object[], Object> replacement) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
      try {
        return method.getName().equals(name) ? replacement.apply(args) : method.invoke(target, args);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }));
  }
}
