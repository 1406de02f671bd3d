package dev.rollcall.tools.simulate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorFactory;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.PeerProbes;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.runtime.Assembly;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Variants of a build, for tests of the simulator's checks. */
public final class Builds {
  private Builds() {}

  public static MemberBuild withEnvironment(UnaryOperator<MemberEnvironment> change) {
    return assembly -> MemberActions.STANDARD
        .start(with(assembly, "environment", change.apply(assembly.environment())));
  }

  /** Returns a build that runs with other settings than it was given. */
  public static MemberBuild withConfig(UnaryOperator<MembershipConfig> change) {
    return assembly -> {
      NodeContext given = assembly.context();
      NodeContext context = with(given, "config", change.apply(given.config()));
      return MemberActions.STANDARD.start(with(assembly, "context", context));
    };
  }

  /** Returns a build whose members and observers decorate each of their transactions. */
  public static MemberBuild withTransactions(UnaryOperator<Transaction> decorator) {
    return new MemberBuild() {
      @Override
      public Started start(Assembly assembly) {
        return MemberActions.STANDARD.start(assembly);
      }

      @Override
      public Store connect(Store connection) {
        return new ForwardingStore(connection) {
          @Override
          protected Transaction wrap(Transaction transaction) {
            return decorator.apply(transaction);
          }
        };
      }
    };
  }

  public static MemberBuild withProbes(UnaryOperator<PeerProbes> change) {
    return withEnvironment(all -> Environments.withCode(all, code -> code.withProbes(change.apply(code.probes()))));
  }

  public static MemberBuild withListener(UnaryOperator<MembershipListener> change) {
    return withEnvironment(all -> Environments.withCode(all, code -> code.withListener(change.apply(code.listener()))));
  }

  /** Returns a build that replaces the actor factory of each member that has one. */
  public static MemberBuild withFactory(UnaryOperator<ActorFactory> change) {
    return withEnvironment(
        all -> Environments.withCode(all, code -> code.withActorFactory(code.actorFactory().map(change))));
  }

  /** Returns members that take the action only under a further condition, of which the specification knows nothing. */
  public static MemberBuild takingOnlyIf(String name, Predicate<Attempt> condition) {
    ProtocolAction action = Protocol.standard().action(name);
    List<Guard<? super Attempt>> guards = new ArrayList<>(action.guards());
    guards.add(new Guard<>("further", Refusal.NO_QUORUM, condition));
    ProtocolAction stricter = GuardedAction.withGuards(action, guards);
    return new MemberActions(Protocol.standard().with(stricter), ActorActions.STANDARD);
  }

  /** Returns a copy of a record in which one component is replaced. */
  @SuppressWarnings("unchecked") // The copy has the class of the original.
  public static <R extends Record> R with(R original, String component, Object value) {
    List<RecordComponent> all = List.of(original.getClass().getRecordComponents());
    assertThat(all).map(RecordComponent::getName).contains(component);
    Class<?>[] types = all.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      List<Object> values = new ArrayList<>();
      for (RecordComponent each : all) {
        values.add(each.getName().equals(component) ? value : each.getAccessor().invoke(original));
      }
      return (R) original.getClass().getConstructor(types).newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a build in which one method of the public API is replaced. */
  public static MemberBuild answering(String method,
      Function<MemberBuild.Started, Function<Object[], Object>> replacement) {
    return assembly -> {
      MemberBuild.Started real = MemberActions.STANDARD.start(assembly);
      return new MemberBuild.Started(
          replacing(ClusterMember.class, real.api(), method, replacement.apply(real)), real.state(), real.requests());
    };
  }

  /** Returns a build in which {@link ClusterLock#acquireAsync} is replaced. */
  public static MemberBuild acquiring(Function<ClusterLock, CompletableFuture<ClusterLock.Held>> acquire) {
    return answering("lock", real -> arguments -> {
      ClusterLock lock = real.api().lock((String) arguments[0]);
      return replacing(ClusterLock.class, lock, "acquireAsync", _ -> acquire.apply(lock));
    });
  }

  public static <T> T replacing(Class<T> type, T target, String name, Function<Object[], Object> replacement) {
    return replacing(type, target, method -> method.getName().equals(name), replacement);
  }

  static <T> T replacing(Class<T> type, T target, Predicate<Method> which, Function<Object[], Object> replacement) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
      try {
        return which.test(method) ? replacement.apply(args) : method.invoke(target, args);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }));
  }
}
