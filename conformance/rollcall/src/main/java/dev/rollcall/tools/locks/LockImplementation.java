package dev.rollcall.tools.locks;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.runtime.election.LockMachine.Effect;
import dev.rollcall.tools.locks.LockAction.Call;
import dev.rollcall.tools.locks.LockAdapter.LockFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The lock state machine and its mutants. In a mutant, an action ignores one guard ({@code Try.holder}), does nothing
 * ({@code Ask.does-nothing}), or drops, repeats or replaces an effect ({@code Lose.drops-lost}).
 */
public final class LockImplementation {
  private static final List<LockGuard> GUARDS = List.of(
      new LockGuard("Request", "holding", (machine, t) -> machine.holder().equals(Optional.of(t))),
      new LockGuard("Request", "waiting", (machine, t) -> machine.queue().contains(t)),
      new LockGuard("Try", "holder", (machine, t) -> machine.holder().filter(other -> !other.equals(t)).isPresent()
          && !machine.queue().contains(t)),
      new LockGuard("Try", "waiting", (machine, t) -> machine.holder().isEmpty() && machine.queue().contains(t)),
      new LockGuard("Ask", "trying", (machine, _) -> machine.trying().isEmpty()),
      new LockGuard("Busy", "unasked", (machine, _) -> machine.asked().isEmpty()),
      new LockGuard("Unavailable", "trying", (machine, _) -> machine.trying().isEmpty()),
      new LockGuard("Grant", "holder", (machine, _) -> machine.holder().isPresent() && !machine.queue().isEmpty()),
      new LockGuard("Grant", "queue", (machine, _) -> machine.holder().isEmpty() && machine.queue().isEmpty()),
      new LockGuard("Withdraw", "waiting", (machine, t) -> !machine.queue().contains(t)),
      new LockGuard("Close", "holder", (machine, t) -> !machine.holder().equals(Optional.of(t))));

  private record LockGuard(String action, String name, Call failsAlone) {}

  private LockImplementation() {}

  public static Implementation withMutants() {
    List<Implementation.Mutant> mutants = new ArrayList<>();
    for (LockAction action : LockAction.ALL) {
      GUARDS.stream().filter(guard -> guard.action().equals(action.name())).forEach(guard -> mutants
          .add(calling(action, guard.name(), Check.REFUSAL, guard.failsAlone().or(action.call())::test)));
      mutants.add(calling(action, "does-nothing", Check.TRANSITION, (machine, t) -> true));
      for (Effect effect : action.effects()) {
        mutants.add(emitting(action, "drops-", effect));
        mutants.add(emitting(action, "repeats-", effect, effect, effect));
        mutants.add(emitting(action, "replaces-", effect, effect == Effect.BUSY ? Effect.UNAVAILABLE : Effect.BUSY));
      }
    }
    return new Implementation(new LockFactory(List.of()), mutants);
  }

  private static Implementation.Mutant calling(LockAction action, String mistake, Check check, Call wrong) {
    return mutant(mistake, check, new LockAction(action.name(), wrong, action.effects(), action.delivered()));
  }

  private static Implementation.Mutant emitting(LockAction action, String mistake, Effect right, Effect... wrong) {
    return mutant(mistake + right.name().toLowerCase(Locale.ROOT), Check.TRANSITION, new LockAction(action.name(),
        action.call(), action.effects(), effect -> effect == right ? Stream.of(wrong) : Stream.of(effect)));
  }

  /** Creates a mutant that only state exploration can kill, because the repository has no lock traces to replay. */
  private static Implementation.Mutant mutant(String mistake, Check check, LockAction wrong) {
    return new Implementation.Mutant(new Variant(wrong.name() + "." + mistake, new LockFactory(List.of(wrong)),
        Set.of(wrong.name()), Set.of(check)), false);
  }
}
