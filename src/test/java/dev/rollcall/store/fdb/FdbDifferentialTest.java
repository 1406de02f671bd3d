package dev.rollcall.store.fdb;

import static dev.rollcall.store.fdb.StorePair.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.CommitOutcome.Committed;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.StorePair.Call;
import dev.rollcall.store.fdb.StorePair.PortableKey;
import dev.rollcall.store.fdb.StorePair.Side;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs random interleaved transactions on the embedded store and on FoundationDB, and compares every read, every commit
 * outcome and the final contents. The verification trusts the embedded store to behave like FoundationDB. Limits,
 * failures and the firing of watches are left to the store contract.
 */
@FdbCluster.Needed
@Tag("slow")
class FdbDifferentialTest {
  private static final int ROUNDS = Integer.getInteger("rollcall.rounds", 500);
  private static final List<String> PLAIN_KEYS =
      List.of("", "a", "a\0", "a\0\0", "b", "b\0", "b\377", "c", "d", "q", "r", "s");

  private final Map<Event, Integer> counts = new EnumMap<>(Event.class);

  private enum Event {
    ROUND_AGREES, BOTH_COMMIT, BOTH_CONFLICT, BOTH_REFUSE_A_READ,
    /** After a versionstamped write, FoundationDB's client can add more read conflicts. That costs only a retry. */
    ONLY_FOUNDATION_DB_CONFLICTS,
    /** A transaction may have become too old. */
    ROUND_STALLED
  }

  @Test
  void the_embedded_store_and_foundation_db_agree_on_random_transactions() {
    long first = Long.getLong("rollcall.seed", 1);
    Seeds.announce("FdbDifferentialTest", first);
    try (Store store = FdbCluster.freshStore()) {
      for (long seed = first; seed < first + ROUNDS; seed++) {
        try (StorePair stores = new StorePair(store)) {
          count(new Round(seed, stores).run());
        } catch (StoreUnavailableException e) {
          count(Event.ROUND_STALLED);
        } catch (AssertionError e) {
          throw new AssertionError("repeat with -Drollcall.seed=" + seed + ": " + e.getMessage(), e);
        }
      }
    }
    System.out.println(ROUNDS + " rounds: " + counts);
    assertThat(counts).containsKeys(Event.ROUND_AGREES, Event.BOTH_COMMIT, Event.BOTH_CONFLICT,
        Event.BOTH_REFUSE_A_READ);
    assertThat(counts.get(Event.ROUND_AGREES)).as("%s", counts).isGreaterThanOrEqualTo(ROUNDS * 95 / 100);
  }

  private void count(Event event) {
    counts.merge(event, 1, Integer::sum);
  }

  /** Fills the stores, interleaves up to three transactions, and compares what they leave. */
  private final class Round {
    private final Random random;
    private final StorePair stores;
    private final List<PortableKey> keys = new ArrayList<>();
    private final long beganNanos = System.nanoTime();
    private Event result = Event.ROUND_AGREES;

    /** A transaction, with the keys that it versionstamps. */
    private record Client(StorePair.Transactions transactions, List<PortableKey> stamped) {}

    Round(long seed, StorePair stores) {
      // The first numbers of consecutive seeds are nearly equal.
      this.random = new Random(seed * 0x9E3779B97F4A7C15L);
      this.stores = stores;
      PLAIN_KEYS.forEach(key -> keys.add(plain(key)));
    }

    Event run() {
      fill();
      int[] callsLeft = random.ints(2 + random.nextInt(2), 1, 9).toArray();
      Client[] clients = new Client[callsLeft.length];
      for (int running = clients.length; running > 0 && result == Event.ROUND_AGREES;) {
        int next = random.nextInt(clients.length);
        if (clients[next] == null) {
          clients[next] = begin("t" + next, random.nextBoolean());
        } else if (callsLeft[next] >= 0) {
          callsLeft[next] = step(clients[next], callsLeft[next]);
          running -= callsLeft[next] < 0 ? 1 : 0;
        }
      }
      if (result == Event.ROUND_AGREES) {
        begin("last", false).transactions.agreeOn(new Call("reads all", (side, t) -> t.getRange(KeyRange.ALL)));
      }
      return result;
    }

    private void fill() {
      Client client = begin("first", false);
      keys.stream().filter(_ -> random.nextBoolean()).map(this::set).forEach(client.transactions::agreeOn);
      for (int i = random.nextInt(4); i > 0; i--) {
        client.transactions.agreeOn(append(client));
      }
      commit(client);
    }

    private Client begin(String name, boolean isSpeculative) {
      return new Client(stores.new Transactions(name, isSpeculative), new ArrayList<>());
    }

    /** Returns the number of calls that are left, or -1 if the transaction has ended. */
    private int step(Client client, int callsLeft) {
      if (callsLeft == 0) {
        commit(client);
      } else if (!client.transactions.agreeOn(random.nextBoolean() ? read() : write(client))) {
        count(Event.BOTH_REFUSE_A_READ);
        return -1;
      }
      return callsLeft - 1;
    }

    private void commit(Client client) {
      List<CommitOutcome> outcomes = client.transactions.commit();
      CommitOutcome embedded = outcomes.get(0);
      CommitOutcome live = outcomes.get(1);
      if (embedded instanceof Committed one && live instanceof Committed other) {
        count(Event.BOTH_COMMIT);
        assertThat(one.equals(Committed.READ_ONLY)).as(stores::history).isEqualTo(other.equals(Committed.READ_ONLY));
        if (!client.stamped.isEmpty()) {
          int commit = stores.register(one.versionstamp(), other.versionstamp());
          client.stamped.forEach(key -> keys.add(new PortableKey(key.head(), commit, key.tail())));
        }
      } else if (!(live instanceof Committed) && hasStalled()) {
        result = Event.ROUND_STALLED;
      } else if (embedded instanceof Committed && !client.stamped.isEmpty()) {
        result = Event.ONLY_FOUNDATION_DB_CONFLICTS;
      } else {
        assertThat(embedded).as(stores::history).isEqualTo(live);
        count(Event.BOTH_CONFLICT);
      }
    }

    /** The servers count a transaction's age in versions, which can advance in leaps. */
    private boolean hasStalled() {
      return System.nanoTime() - beganNanos > StoreLimits.TRANSACTION_AGE.toNanos() / 2;
    }

    private Call read() {
      PortableKey key = key();
      PortableKey other = key();
      Bounds bounds = bounds();
      int limit = random.nextInt(4);
      boolean isReverse = random.nextInt(3) == 0;
      boolean isSnapshot = random.nextInt(3) == 0;
      Function<Transaction, ReadView> view = t -> isSnapshot ? t.snapshot() : t;
      String of = isSnapshot ? "snapshot " : "";
      return switch (random.nextInt(12)) {
        case 0, 1, 2 -> new Call(of + "get " + key, (side, t) -> view.apply(t).get(side.key(key)));
        case 3 -> new Call(of + "getAll " + key + " " + other,
            (side, t) -> view.apply(t).getAll(List.of(side.key(key), side.key(other))));
        case 4, 5, 6 -> new Call(of + "getRange " + bounds + " " + limit + " " + isReverse,
            (side, t) -> view.apply(t).getRange(bounds.on(side), limit, isReverse));
        case 7 -> new Call("prefetch and " + of + "getRange " + bounds + " " + limit, (side, t) -> {
          t.prefetch(reads -> reads.range(bounds.on(side), limit));
          return view.apply(t).getRange(bounds.on(side), limit, false);
        });
        case 8 -> call("prefetch " + key + " " + bounds + " " + limit, (side, t) -> t.prefetch(reads -> {
          reads.key(side.key(key));
          reads.range(bounds.on(side), limit);
        }));
        case 9 -> call("addReadConflict " + key, (side, t) -> t.addReadConflict(side.key(key)));
        case 10 -> call("addReadConflict " + bounds, (side, t) -> t.addReadConflict(bounds.on(side)));
        default -> call("watch " + key, (side, t) -> side.watch(t, key));
      };
    }

    private Call write(Client client) {
      PortableKey key = key();
      Bounds bounds = bounds();
      long delta = random.nextInt(600) - 300L;
      return switch (random.nextInt(10)) {
        case 0, 1 -> set(key);
        case 2 -> call("clear " + key, (side, t) -> t.clear(side.key(key)));
        case 3, 4 -> call("clearRange " + bounds, (side, t) -> t.clearRange(bounds.on(side)));
        case 5 -> call("add " + key + " " + delta, (side, t) -> t.add(side.key(key), delta));
        case 6 -> call("addWriteConflict " + key, (side, t) -> t.addWriteConflict(side.key(key)));
        case 7 -> call("addWriteConflict " + bounds, (side, t) -> t.addWriteConflict(bounds.on(side)));
        default -> append(client);
      };
    }

    private Call set(PortableKey key) {
      Bytes value = value();
      return call("set " + key + " " + value, (side, t) -> t.set(side.key(key), value));
    }

    private Call append(Client client) {
      String prefix = random.nextBoolean() ? "q" : "r";
      String suffix = random.nextBoolean() ? "" : "x";
      Bytes value = value();
      client.stamped.add(new PortableKey(prefix, -1, "\0" + (char) client.stamped.size() + suffix));
      return call("setVersionstampedKey '" + prefix + "' '" + suffix + "' " + value,
          (side, t) -> t.setVersionstampedKey(bytes(prefix), bytes(suffix), value));
    }

    private PortableKey key() {
      return keys.get(random.nextInt(keys.size()));
    }

    private Bounds bounds() {
      if (random.nextInt(8) == 0) {
        return new Bounds(plain("r"), plain(random.nextBoolean() ? "q" : "s"));
      }
      return new Bounds(bound(), bound());
    }

    private PortableKey bound() {
      return random.nextInt(4) == 0 ? key().successor() : key();
    }

    private Bytes value() {
      return bytes(random.nextInt(9) == 0 ? "" : "v" + random.nextInt(1000));
    }
  }

  private record Bounds(PortableKey one, PortableKey other) {
    KeyRange on(Side side) {
      return side.range(one, other);
    }

    @Override
    public String toString() {
      return "between " + one + " and " + other;
    }
  }

  private static PortableKey plain(String key) {
    return new PortableKey(key, -1, "");
  }

  private static Call call(String name, BiConsumer<Side, Transaction> action) {
    return new Call(name, (side, transaction) -> {
      action.accept(side, transaction);
      return null;
    });
  }
}
