package dev.rollcall.tools.locks;

import dev.rollcall.conformance.trace.Value;
import dev.rollcall.runtime.election.LockMachine;
import dev.rollcall.runtime.election.LockMachine.Effect;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Maps an action of {@code Locks.tla} to a call of the {@link LockMachine}.
 *
 * @param effects the effects that the call may emit
 * @param delivered lets a mutant drop, repeat or replace each emitted effect; standard actions deliver it unchanged
 */
record LockAction(String name, Call call, List<Effect> effects, Function<Effect, Stream<Effect>> delivered) {
  static final List<LockAction> ALL = List.of(
      of("Request", LockMachine::request),
      of("Try", LockMachine::tryOnce),
      of("Ask", (machine, _) -> machine.ask()),
      of("Busy", (machine, _) -> machine.busy(), Effect.BUSY),
      of("Unavailable", (machine, _) -> machine.unavailable(), Effect.UNAVAILABLE),
      of("Grant", (machine, _) -> machine.grant(), Effect.GRANTED, Effect.BUSY),
      of("Withdraw", LockMachine::withdraw, Effect.WITHDRAWN),
      of("Close", LockMachine::close, Effect.CLOSED),
      of("Lose", (machine, _) -> {
        // Call twice, because the runtime repeats lose() until the holder closes the lock.
        machine.lose();
        machine.lose();
        return true;
      }, Effect.LOST),
      of("Stop", (machine, _) -> {
        machine.stop();
        return true;
      }, Effect.STOPPED));

  /** Calls the lock machine for a thread (null if the action has none), and returns whether it accepted the step. */
  interface Call extends BiPredicate<LockMachine<Value>, Value> {}

  static LockAction of(String name, Call call, Effect... effects) {
    return new LockAction(name, call, List.of(effects), Stream::of);
  }
}
