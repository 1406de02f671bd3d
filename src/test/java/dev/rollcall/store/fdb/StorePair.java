package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Makes the same calls on an embedded store and on a live one, and asserts that the results are equal. The stores have
 * different versionstamps, so a key names its versionstamp by the number of the commit.
 */
final class StorePair implements AutoCloseable {
  /** Sorts after every key that the calls use. */
  private static final Bytes CLOCK = Bytes.utf8("z");
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Side embedded = new Side(new MemoryStore(MemorySnapshot.EMPTY, () -> 0));
  private final Side live;
  private final List<Transaction> opened = new ArrayList<>();
  private final List<String> log = new ArrayList<>();

  /** A key of both stores. Unless {@code commit} is negative, that commit's versionstamp follows the head. */
  record PortableKey(String head, int commit, String tail) {
    PortableKey successor() {
      return new PortableKey(head, commit, tail + "\0");
    }

    @Override
    public String toString() {
      return "'" + bytes(head) + (commit < 0 ? "" : "<" + commit + ">") + bytes(tail) + "'";
    }
  }

  /** @param action returns the result of a read, or null */
  record Call(String name, BiFunction<Side, Transaction, Object> action) {}

  /** One store, with the versionstamps of the commits that have versionstamped keys. */
  static final class Side {
    private final Store store;
    private final List<Bytes> stamps = new ArrayList<>();
    private final List<CompletableFuture<Void>> watches = new ArrayList<>();

    private Side(Store store) {
      this.store = store;
    }

    Bytes key(PortableKey key) {
      return bytes(key.head).concat(key.commit < 0 ? Bytes.EMPTY : stamps.get(key.commit)).concat(bytes(key.tail));
    }

    /** Returns the range between two keys, whichever is the lower. */
    KeyRange range(PortableKey one, PortableKey other) {
      return key(one).compareTo(key(other)) <= 0 ? new KeyRange(key(one), key(other))
          : new KeyRange(key(other), key(one));
    }

    void watch(Transaction transaction, PortableKey key) {
      watches.add(transaction.watch(key(key)));
    }

    private String show(Object result) {
      if (result instanceof List<?> list) {
        return list.stream().map(this::show).toList().toString();
      } else if (result instanceof KeyValue entry) {
        Bytes key = entry.key();
        int end = 1 + Versionstamp.LENGTH;
        int commit = key.length() > end ? stamps.indexOf(key.slice(1, end)) : -1;
        return (commit < 0 ? key : key.slice(0, 1) + "<" + commit + ">" + key.slice(end, key.length())) + "="
            + entry.value();
      }
      return String.valueOf(result);
    }
  }

  /** The same transaction on both stores. */
  final class Transactions {
    private static final String REFUSED = "refused as unreadable";

    private final String name;
    private final Transaction onEmbedded = embedded.store.begin();
    private final Transaction onLive;

    Transactions(String name, boolean isSpeculative) {
      this.name = name;
      this.onLive = isSpeculative ? live.store.beginSpeculative(TIMEOUT).orElseThrow() : live.store.begin(TIMEOUT);
      opened.addAll(List.of(onEmbedded, onLive));
      log.add(name + (isSpeculative ? " begins speculatively" : " begins"));
      // Waits for the read version, which could otherwise include a later commit.
      onLive.snapshot().get(CLOCK);
    }

    /** Returns false if the call was refused, which ends the transaction. */
    boolean agreeOn(Call call) {
      log.add(name + " " + call.name());
      String expected = result(call, live, onLive);
      assertThat(result(call, embedded, onEmbedded)).as(StorePair.this::history).isEqualTo(expected);
      return !expected.equals(REFUSED);
    }

    private static String result(Call call, Side side, Transaction transaction) {
      try {
        return side.show(call.action().apply(side, transaction));
      } catch (IllegalStateException e) {
        return REFUSED;
      }
    }

    /** Returns the outcomes on the embedded and on the live store, in that order. */
    List<CommitOutcome> commit() {
      log.add(name + " commits");
      return List.of(onEmbedded.tryCommit(), onLive.tryCommit());
    }
  }

  /** Empties the live store. */
  StorePair(Store store) {
    live = new Side(store);
    store.run(transaction -> transaction.clearRange(KeyRange.ALL));
  }

  static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /**
   * Registers the versionstamps of a commit, and returns its number. Then advances both stores: whether a live read
   * version equals the latest versionstamp depends on timing, and decides what a versionstamped write makes unreadable.
   */
  int register(Versionstamp onEmbedded, Versionstamp onLive) {
    embedded.stamps.add(onEmbedded.toBytes());
    live.stamps.add(onLive.toBytes());
    List.of(embedded, live).forEach(side -> side.store.run(transaction -> transaction.clear(CLOCK)));
    return live.stamps.size() - 1;
  }

  String history() {
    return "the embedded store, compared with FoundationDB, after:\n  " + String.join("\n  ", log) + "\n";
  }

  @Override
  public void close() {
    opened.forEach(Transaction::close);
    live.watches.forEach(watch -> watch.cancel(true));
    embedded.store.close();
  }
}
