package dev.rollcall.tools.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What the processes of {@link DatabaseFaultsTest} observed, and the checks that need more than one process. The times
 * are comparable, because the processes share one machine's monotonic clock. Thread-safe.
 */
final class Timeline {
  private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();

  enum Kind {
    /** The process claimed to hold a role. Words: role, token. */
    CLAIMED,
    /** The store acknowledged a write. Words: those of the {@link Increment}. */
    WRITTEN,
    /** The store or a fence refused a write, so it must not be applied. Words: those of the {@link Increment}. */
    REFUSED,
    LEASE_LOST,
    /** A client without Rollcall committed a transaction. */
    PROBED,
    /** A process found a violation on its own. Words: subject, description. */
    VIOLATED,
    /** Text for whoever investigates a failure. */
    NOTED
  }

  /** Something that happened between two instants. Its string form is one line. */
  record Entry(long from, long to, String process, Kind kind, String text) {
    static final String MARK = "@ ";

    static Entry parse(String line) {
      String[] parts = line.substring(MARK.length()).split(" ", 5);
      return new Entry(Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2], Kind.valueOf(parts[3]), parts[4]);
    }

    String word(int index) {
      return text.split(" ")[index];
    }

    boolean isAbout(String role) {
      return text.startsWith(role + " ");
    }

    @Override
    public String toString() {
      return MARK + from + " " + to + " " + process + " " + kind + " " + text.replace('\n', ' ');
    }
  }

  /** One attempt to raise a role's counter to {@code value}. The {@code attempt} makes it unique for its writer. */
  record Increment(String role, long token, long value, String writer, long attempt) {
    static Increment parse(String text) {
      String[] words = text.split(" ");
      return new Increment(
          words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), words[3], Long.parseLong(words[4]));
    }

    @Override
    public String toString() {
      return role + " " + token + " " + value + " " + writer + " " + attempt;
    }
  }

  /** The check that found a violation. */
  enum Check {
    /** The {@link HistoryChecker} of a process, or an exception that it did not expect. */
    HISTORY,
    /** {@link OwnershipClaims}: two holders at once. */
    CLAIMS,
    /** {@link FencedWrites}: a stale write, or two writers with one token. */
    FENCED_WRITES,
    /** A lost update, a missing write, or a refused write that was applied. */
    COUNTER
  }

  record Violation(String subject, Check check, String description) {}

  void add(Entry entry) {
    entries.add(entry);
  }

  List<Entry> inOrder() {
    return entries.stream().sorted(Comparator.comparingLong(Entry::to)).toList();
  }

  Stream<Entry> all(Kind kind) {
    return entries.stream().filter(entry -> entry.kind == kind);
  }

  Stream<Entry> since(long instant, Kind kind) {
    return all(kind).filter(entry -> entry.from - instant >= 0);
  }

  /** Returns the longest time between the two instants in which none of the entries ended. */
  static Duration longestGap(Stream<Entry> entries, long from, long to) {
    long[] times = LongStream.concat(LongStream.of(0, to - from),
        entries.mapToLong(entry -> entry.to - from).filter(time -> time > 0 && time < to - from)).sorted().toArray();
    long longest = 0;
    for (int i = 1; i < times.length; i++) {
      longest = Math.max(longest, times[i] - times[i - 1]);
    }
    return Duration.ofNanos(longest);
  }

  /** @param committed the increments that the store holds, in commit order */
  List<Violation> violations(List<Increment> committed) {
    List<Violation> found = new ArrayList<>();
    all(Kind.VIOLATED).forEach(entry -> found.add(new Violation(entry.word(0), Check.HISTORY, entry.toString())));
    OwnershipClaims claims = new OwnershipClaims();
    Set<String> contested = new HashSet<>();
    all(Kind.CLAIMED).sorted(Comparator.comparingLong(Entry::to))
        .forEach(claim -> claims.add(claim.word(0), Long.parseLong(claim.word(1)), claim.process, claim.from, claim.to)
            .filter(_ -> contested.add(claim.word(0)))
            .ifPresent(why -> found.add(new Violation(claim.word(0), Check.CLAIMS, why))));
    FencedWrites writes = new FencedWrites();
    Map<String, Long> counters = new HashMap<>();
    for (Increment write : committed) {
      writes.add(new FencedWrites.Write(write.role, write.token, write.writer))
          .forEach(why -> found.add(new Violation(write.role, Check.FENCED_WRITES, why)));
      long before = counters.getOrDefault(write.role, 0L);
      counters.put(write.role, write.value);
      if (write.value != before + 1) {
        found.add(new Violation(write.role, Check.COUNTER, "lost update: " + write + " after the value " + before));
      }
    }
    Set<Increment> applied = new HashSet<>(committed);
    Stream.concat(all(Kind.WRITTEN), all(Kind.REFUSED))
        .filter(write -> applied.contains(Increment.parse(write.text)) != (write.kind == Kind.WRITTEN))
        .forEach(write -> found.add(new Violation(write.word(0), Check.COUNTER,
            "the store contradicts " + write.kind.name().toLowerCase(Locale.ROOT) + " " + write.text)));
    return found;
  }
}
