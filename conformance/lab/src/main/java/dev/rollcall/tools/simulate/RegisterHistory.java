package dev.rollcall.tools.simulate;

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
 * The calls of clients to one fenced register. They are linearizable if all can be put in one order, each at an instant
 * between its call and its return, in which each read returns the last value written and no write follows one with a
 * higher token.
 *
 * <p>The search is that of Wing and Gong, with the memory of Lowe: it never tries the same set of calls with the same
 * contents again. Not thread-safe.
 */
final class RegisterHistory {
  private final List<Call> calls = new ArrayList<>();

  /**
   * One call.
   *
   * @param isWrite a read otherwise
   * @param token of the fence of a write
   * @param value written or read; each value is written once, and 0 is the first one
   * @param returned {@link Long#MAX_VALUE} for a write whose outcome is unknown, which may take effect later or never
   */
  record Call(boolean isWrite, long token, long value, long called, long returned) {}

  /** The calls that have taken effect so far, by their places in the list, and what the register holds then. */
  private record Prefix(BitSet done, long token, long value) {
    /** Returns the prefix with one more call; empty if that cannot happen now. */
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

  boolean isLinearizable() {
    calls.sort(Comparator.comparingLong(Call::called));
    Set<Prefix> tried = new HashSet<>();
    Deque<Prefix> open = new ArrayDeque<>(List.of(new Prefix(new BitSet(), 0, 0)));
    while (!open.isEmpty()) {
      Prefix prefix = open.pop();
      // The next to take effect was called before any of the others had returned.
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
