package dev.rollcall.tools.stress;

import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Counts the faults, the successful calls of each method, the actor callbacks of each style, the options that kept
 * their defaults, and the callers of a default {@code close()}. Thread-safe.
 */
final class Occurrences {
  private final Map<Enum<?>, AtomicLong> counts = new LinkedHashMap<>();

  Occurrences() {
    Stream
        .<Enum<?>[]>of(Trouble.values(), Method.values(), StressMember.ActorStyle.values(), Default.values(),
            Caller.values())
        .flatMap(Stream::of)
        .forEach(kind -> counts.put(kind, new AtomicLong()));
  }

  void count(Enum<?> kind) {
    counts.get(kind).incrementAndGet();
  }

  /** Returns what has not occurred yet. */
  List<Enum<?>> missing() {
    return counts.keySet().stream().filter(kind -> counts.get(kind).get() == 0).toList();
  }

  @Override
  public String toString() {
    return counts.toString().toLowerCase(Locale.ROOT);
  }
}
