package dev.rollcall.tools.harness;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.ProtocolAction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the guard that refused the latest step. An action returns only a refusal code, which identifies the guard
 * unless several of its guards share the code. Not thread-safe.
 */
public final class LatestRefusal {
  /** Null if the latest step was not refused. */
  private GuardedAction<?> action;
  private Refusal reason;
  /** The latest guard with a shared code that was false in this step, or null. */
  private String falseGuard;

  /** Returns a copy of the action whose guards with a shared code report here when they are false. */
  public ProtocolAction observing(ProtocolAction original) {
    List<Guard<? super Attempt>> guards = original.guards().stream().<Guard<? super Attempt>>map(
        guard -> guardsWith(guard.refusal(), original).size() > 1 ? observed(guard) : guard).toList();
    return GuardedAction.withGuards(original, guards);
  }

  private Guard<Attempt> observed(Guard<? super Attempt> guard) {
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
    action = refused;
    reason = code;
  }

  /** Returns the guard under the name of its mutant, such as {@code TakeOver.silent}. */
  public Optional<String> guard() {
    List<String> guards = action == null ? List.of() : guardsWith(reason, action);
    return guards.isEmpty() ? Optional.empty()
        : Optional.of((falseGuard != null && guards.contains(falseGuard) ? List.of(falseGuard) : guards).stream()
            .map(name -> action.name() + "." + name).collect(Collectors.joining(" or ")));
  }

  private static List<String> guardsWith(Refusal code, GuardedAction<?> action) {
    return action.guards().stream().filter(guard -> guard.refusal() == code).map(Guard::name).toList();
  }
}
