package dev.rollcall.tools.membership;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeRecover;
import dev.rollcall.protocol.PrimaryStepDown;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.Settlement;
import dev.rollcall.protocol.schema.Receipt;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * The production protocol without one of its guards, once for each guard, and with other conditions that are wrong. A
 * check that does not notice one of these mutants would not notice the same mistake either.
 */
public final class ProductionMutants {
  private static final String OF_SETTLEMENT = "Settlement.";

  private ProductionMutants() {}

  /** Returns the protocols by the names of the spec mutants that lack the same: {@code Action.guard}. */
  public static Map<String, Protocol> protocols() {
    Protocol standard = Protocol.standard();
    Map<String, Protocol> mutants = new LinkedHashMap<>();
    withoutEachGuard(standard.actions()).forEach((name, action) -> mutants.put(name, standard.with(action)));
    mutants.put("NodeJoin.first", standard.with(new NodeJoin() {
      @Override
      protected boolean isFirst(Attempt attempt) {
        return true;
      }
    }));
    mutants.put("SendHeartbeat.clone", standard.with(GuardedAction.withGuards(new SendHeartbeat(),
        new SendHeartbeat().guards().stream().map(g -> g == Guards.OWNS_RECORD ? Guards.HAS_INCARNATION : g)
            .toList())));
    mutants.put("SendHeartbeat.claims", standard.with(ProcessDriver.EARLIER_HEARTBEAT));
    mutants.put("NodeRecover.failed", standard.with(new NodeRecover() {
      @Override
      protected boolean closesRecord(Attempt attempt) {
        return true;
      }
    }));
    mutants.put("PrimaryStepDown.lease", standard.with(new PrimaryStepDown() {
      @Override
      protected boolean stepsDownLocally(ProcessState process, ClockReading now) {
        return true;
      }
    }));
    mutants.put(OF_SETTLEMENT + "never", standard.with(new Settlement((attempt, receipt) -> false)));
    mutants.put(OF_SETTLEMENT + "always", standard.with(new Settlement((attempt, receipt) -> true)));
    mutants.put(OF_SETTLEMENT + "latest", standard.with(new Settlement(ProductionMutants::isLatest)));
    return mutants;
  }

  /** Returns each action without each of its guards, by the names of the mutants. */
  public static <A extends Attempt, T extends GuardedAction<A>> Map<String, T> withoutEachGuard(List<T> actions) {
    Map<String, T> mutants = new LinkedHashMap<>();
    for (T action : actions) {
      for (Guard<? super A> guard : action.guards()) {
        mutants.put(action.name() + "." + guard.name(), GuardedAction.without(action, guard.name()));
      }
    }
    return mutants;
  }

  /** Returns all mutants as exploration tries them. */
  public static List<Implementation.Mutant> all() {
    List<Implementation.Mutant> mutants = new ArrayList<>();
    protocols().forEach((name, protocol) -> mutants.add(name.startsWith(OF_SETTLEMENT)
        ? new Implementation.Mutant(name, new MembershipFactory(protocol),
            protocol.actions().stream().map(ProtocolAction::name).collect(Collectors.toSet()),
            Check.UNKNOWN_OUTCOME, Check.LATE_SETTLEMENT)
        : inOneAction(name, new MembershipFactory(protocol), Protocol.standard().actions())));
    ChangeLogMutants.ways().forEach((name, way) -> mutants.add(new Implementation.Mutant(
        new Variant(name, ChangeLogMutants.factory(way), ChangeLogMutants.ACTIONS,
            Set.of(Check.TRANSITION, Check.TORN_STEP)),
        false)));
    mutants.add(stale("ElectPrimary.stale-refusal", new MembershipFactory(), Check.TRANSITION));
    mutants.add(stale("SyncViews.stale-read", new MembershipFactory(), Check.REFUSAL));
    mutants.add(stale("NodeLeave.stale-settlement", new MembershipFactory(), Check.UNKNOWN_OUTCOME));
    return mutants;
  }

  /**
   * Returns a mutant that takes a fresh version only after a conflict, in the action that its name begins with. Each
   * check finds one consequence: a wrong refusal, a disabled step that succeeds without a write, or a wrong settlement.
   */
  public static Implementation.Mutant stale(String name, MembershipFactory production, Check check) {
    return new Implementation.Mutant(new Variant(name, production.through(ProductionMutants::trustingStale),
        Set.of(name.replaceAll("\\..*", "")), Set.of(check)), false);
  }

  private static Store trustingStale(Store store) {
    AtomicBoolean hasConflicted = new AtomicBoolean();
    Store noting = new InterceptedStore(store, begun -> InterceptedStore.proxy(Transaction.class, begun,
        (method, any, call) -> {
          Object result = call.get();
          hasConflicted.compareAndSet(false, result instanceof CommitOutcome.Conflict);
          return result;
        }));
    return InterceptedStore.proxy(Store.class, noting, (method, any, call) -> {
      boolean trusts = !hasConflicted.getAndSet(false) && method.equals("begin");
      return trusts ? noting.beginSpeculative(Duration.ofSeconds(1)).orElseGet(noting::begin) : call.get();
    });
  }

  /**
   * Returns a mutant that differs only in the action that its name begins with. One that is named after a guard lacks
   * it, so it differs only in the steps that this guard refuses.
   *
   * @param standard the actions with all their guards
   */
  public static Implementation.Mutant inOneAction(
      String name, MembershipFactory factory, List<? extends GuardedAction<?>> standard) {
    String action = name.replaceAll("\\..*", "");
    Set<String> refusals = standard.stream().filter(known -> known.name().equals(action))
        .<Guard<?>>flatMap(known -> known.guards().stream()).filter(guard -> name.equals(action + "." + guard.name()))
        .map(guard -> guard.refusal().name()).collect(Collectors.toSet());
    Set<Check> checks = refusals.isEmpty() ? Set.of(Check.TRANSITION, Check.REFUSAL) : Set.of(Check.REFUSAL);
    return new Implementation.Mutant(new Variant(name, factory, Set.of(action), checks, refusals), true);
  }

  /** Returns whether the receipt is there, and no other node has left one since: right only at once. */
  private static boolean isLatest(Attempt attempt, Receipt receipt) {
    return Settlement.APPLIED.test(attempt, receipt)
        && attempt.registry().records().keySet().stream().map(attempt.registry()::receipt).flatMap(Optional::stream)
            .noneMatch(other -> other.token().compareTo(receipt.token()) > 0);
  }
}
