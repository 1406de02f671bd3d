package dev.rollcall.tools.harness;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import java.util.List;
import java.util.Optional;

/**
 * Finds the guard that refused the latest step. An action returns only a refusal code, which identifies the guard
 * unless several of its guards share the code. Not thread-safe.
 */
public final class LatestRefusal {
  /** Null if the latest step was not refused, or had a conflict. */
  private GuardedAction<?> action;
  private Refusal reason;
  /** The latest guard with a shared code that was false in this step, or null. */
  private String falseGuard;

  /** Returns a copy of the action whose guards with a shared code report here when they are false. */
  public <A extends Attempt, T extends GuardedAction<A>> T observing(T original) {
    List<Guard<? super A>> guards = original.guards().stream().<Guard<? super A>>map(
        guard -> guardsWith(guard.refusal(), original).size() > 1 ? observed(guard) : guard).toList();
    return GuardedAction.withGuards(original, guards);
  }

  private <A extends Attempt> Guard<A> observed(Guard<A> guard) {
    return new Guard<>(guard.name(), guard.refusal(), attempt -> {
      boolean holds = guard.test().test(attempt);
      falseGuard = holds ? null : guard.name();
      return holds;
    });
  }

  void clear() {
    action = null;
    falseGuard = null;
  }

  void record(GuardedAction<?> refused, Refusal code) {
    action = code == Refusal.CONFLICT ? null : refused; // The store reports a conflict, after all guards have held.
    reason = code;
  }

  /** Returns the guard under the name of its mutant, such as {@code TakeOver.silent}. */
  public Optional<String> guard() {
    List<String> guards = action == null ? List.of() : guardsWith(reason, action);
    return guards.stream().filter(name -> guards.size() == 1 || name.equals(falseGuard)).findFirst()
        .map(name -> action.name() + "." + name);
  }

  private static List<String> guardsWith(Refusal code, GuardedAction<?> action) {
    return action.guards().stream().filter(guard -> guard.refusal() == code).map(Guard::name).toList();
  }
}
