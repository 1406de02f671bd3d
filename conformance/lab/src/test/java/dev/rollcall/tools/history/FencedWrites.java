package dev.rollcall.tools.history;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Logs fenced writes in commit order, and checks that no stale write follows a newer one. The log uses versionstamped
 * keys, so it also captures late commits and commits with an unknown outcome. An instance is not thread-safe.
 */
public final class FencedWrites {
  private static final Bytes PREFIX = Bytes.utf8("writes/");

  private final Map<String, Write> newest = new HashMap<>();

  /** A fenced write by the process {@code writer}. {@code number} is the fencing token: a term or an actor's epoch. */
  public record Write(String subject, long number, String writer) {
    private Bytes encode() {
      return Bytes.utf8(subject + " " + number + " " + writer);
    }

    private static Write decode(Bytes value) {
      String[] parts = value.toUtf8().split(" ");
      return new Write(parts[0], Long.parseLong(parts[1]), parts[2]);
    }
  }

  public static void append(Transaction transaction, Write write) {
    transaction.setVersionstampedKey(PREFIX, Bytes.EMPTY, write.encode());
  }

  /** Checks all writes that have been committed, and returns the violations. */
  public static List<String> violations(ReadView store) {
    FencedWrites writes = new FencedWrites();
    return store.getRange(KeyRange.prefix(PREFIX)).stream()
        .flatMap(entry -> writes.add(Write.decode(entry.value())).stream()).toList();
  }

  /** Checks the next committed write, and returns its violations. */
  List<String> add(Write write) {
    Write before = newest.get(write.subject);
    if (before != null && before.number > write.number) {
      return List.of("stale write: " + write + " after " + before);
    }
    newest.put(write.subject, write);
    return before == null || before.number < write.number || before.writer.equals(write.writer)
        ? List.of() : List.of("two writers with one fence: " + write + " after " + before);
  }
}
