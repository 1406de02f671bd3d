package dev.rollcall.tools.simulate.schedule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the calls to one fenced register are linearizable. Each call must take effect at an instant between its
 * invocation and its return, such that every read returns the last value written and no write follows one with a higher
 * token.
 *
 * <p>Uses the search of Wing and Gong with Lowe's memoization. Not thread-safe.
 */
final class RegisterHistory {
  private final List<Call> calls = new ArrayList<>();

  /**
   * One read or write of the register.
   *
   * @param token the fencing token of a write
   * @param value the value written or read; written values are unique, and the initial value is 0
   * @param returned {@link Long#MAX_VALUE} for a write whose outcome is unknown, which may take effect later or never
   */
  record Call(boolean isWrite, long token, long value, long called, long returned) {}

  /** A partial linearization: the indexes of the calls applied so far, and the resulting register state. */
  private record Prefix(BitSet done, long token, long value) {
    /** Returns this prefix extended by the call, or empty if the register's state does not allow the call. */
    Optional<Prefix> then(int index, Call call) {
      if (call.isWrite ? call.token < token : call.value != value) {
        return Optional.empty();
      }
      BitSet more = (BitSet) done.clone();
      more.set(index);
      return Optional.of(call.isWrite ? new Prefix(more, call.token, call.value) : new Prefix(more, token, value));
    }
  }

  void add(Call call) {
    calls.add(call);
  }

  void remove(Call call) {
    calls.remove(calls.lastIndexOf(call));
  }

  boolean isLinearizable() {
    calls.sort(Comparator.comparingLong(Call::called));
    Set<Prefix> tried = new HashSet<>();
    Deque<Prefix> open = new ArrayDeque<>(List.of(new Prefix(new BitSet(), 0, 0)));
    while (!open.isEmpty()) {
      Prefix prefix = open.pop();
      // A call can be linearized next only if no other remaining call returned before it began.
      long firstReturn = Long.MAX_VALUE;
      Deque<Prefix> next = new ArrayDeque<>();
      int i = prefix.done.nextClearBit(0);
      while (i < calls.size() && calls.get(i).called <= firstReturn) {
        firstReturn = Math.min(firstReturn, calls.get(i).returned);
        prefix.then(i, calls.get(i)).filter(tried::add).ifPresent(next::push);
        i = prefix.done.nextClearBit(i + 1);
      }
      if (firstReturn == Long.MAX_VALUE) {
        return true;
      }
      next.forEach(open::push);
    }
    return false;
  }
}
