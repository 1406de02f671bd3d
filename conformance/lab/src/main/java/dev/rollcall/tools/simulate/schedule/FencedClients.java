package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.ActorId;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.FaultyStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.schedule.RegisterHistory.Call;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Simulates clients that make fenced writes. The primary role, each actor and each election have their own register. A
 * client uses the fencing tokens from its previous iteration, so some writes arrive after another process has taken
 * over. Not thread-safe.
 */
final class FencedClients {
  private static final String PRIMARY = "primary";
  private static final long MEAN_INTERVAL_NANOS = Duration.ofSeconds(4).toNanos();

  private final Fleet fleet;
  private final SplittableRandom random;
  private final Map<String, RegisterHistory> histories = new TreeMap<>();
  private final Map<FaultyStore, Map<String, Fence>> fences = new HashMap<>();
  private final Set<FaultyStore> busy = new HashSet<>();
  private long written;
  private long refused;

  FencedClients(Fleet fleet, long seed) {
    this.fleet = fleet;
    this.random = new SplittableRandom(seed);
  }

  /** Starts a client on the node. The client reads and writes at random intervals while the node is up. */
  void start(FleetMember member) {
    fleet.time().at(fleet.time().nowNanos() + 1 + random.nextLong(2 * MEAN_INTERVAL_NANOS), () -> {
      start(member);
      work(member);
    });
  }

  private void work(FleetMember member) {
    FaultyStore store = member.store();
    if (store == null || member.isStopped() || !busy.add(store)) {
      return;
    }
    try {
      fences.getOrDefault(store, Map.of()).forEach((register, fence) -> write(store, register, fence));
      read(store, PRIMARY);
      if (member.store() == store) {
        fences.put(store, fences(member));
      } else {
        fences.remove(store);
      }
    } finally {
      busy.remove(store);
    }
  }

  private Map<String, Fence> fences(FleetMember member) {
    Map<String, Fence> current = new TreeMap<>();
    member.fence().ifPresent(fence -> current.put(PRIMARY, fence));
    for (ActorId actor : member.api().actors().running().keySet()) {
      member.api().actors().fence(actor).ifPresent(fence -> current.put("actor " + actor, fence));
    }
    fleet.elections().fences(member).forEach((election, fence) -> current.put("election " + election, fence));
    return current;
  }

  private void write(Store store, String register, Fence fence) {
    long value = ++written;
    long called = fleet.time().nowNanos();
    // Others can read the value before the commit returns, and the run may end in between.
    Call undecided = new Call(true, fence.token(), value, called, Long.MAX_VALUE);
    history(register).add(undecided);
    try (Transaction transaction = store.begin()) {
      fence.check(transaction);
      transaction.set(key(register), Bytes.bigEndian(value));
      CommitOutcome outcome = transaction.tryCommit();
      if (outcome instanceof CommitOutcome.Unknown) {
        return;
      }
      if (outcome instanceof CommitOutcome.Committed) {
        history(register).add(new Call(true, fence.token(), value, called, fleet.time().nowNanos()));
      }
    } catch (StaleFenceException e) {
      refused++;
    } catch (StoreUnavailableException e) {
      // The write was not applied, so the history omits it.
    }
    history(register).remove(undecided);
  }

  private void read(Store store, String register) {
    long called = fleet.time().nowNanos();
    try (Transaction transaction = store.begin()) {
      Bytes value = transaction.get(key(register));
      history(register)
          .add(new Call(false, 0, value == null ? 0 : value.bigEndianLong(0), called, fleet.time().nowNanos()));
    } catch (StoreUnavailableException e) {
      // The read returned no value, so the history omits it.
    }
  }

  private RegisterHistory history(String register) {
    return histories.computeIfAbsent(register, name -> new RegisterHistory());
  }

  private static Bytes key(String register) {
    return Bytes.utf8("registers/" + register);
  }

  /** Returns the number of writes that were rejected because their fence was stale. */
  long refused() {
    return refused;
  }

  /** Reports to the cluster if the history of a register is not linearizable. */
  void checkRegisters() {
    histories.forEach((register, history) -> fleet.history().require(history.isLinearizable(), Guarantee.FENCED_WRITES,
        () -> "the writes of " + register + " are not linearizable: a stale one took effect"));
  }
}
