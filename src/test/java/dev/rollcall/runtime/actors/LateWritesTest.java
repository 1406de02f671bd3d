package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.helpers.NOPLogger;

/**
 * Tests a program that loads each account's balance when its worker opens, and whose deposits are delayed by an outage
 * that outlasts the lease. The actor executor has one thread. Runs in virtual time.
 */
class LateWritesTest {
  private static final List<ActorId> IDS = IntStream.range(0, 20).mapToObj(i -> ActorId.of("account-" + i)).toList();
  private static final Duration STEP = Duration.ofMillis(100);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final Queue<Runnable> actorThread = new ArrayDeque<>();
  private final Map<ActorId, Account> accounts = new HashMap<>();
  private final ManualMember n1 = new ManualMember("n1", link, NOPLogger.NOP_LOGGER,
      all -> Environments.withActorExecutor(Environments.withFactory(all, this::open), actorThread::add));
  private boolean usesFenceOfEpoch;
  private long confirmed;

  /** When a delayed deposit of a closed worker checks its fence. It commits after the next worker has opened. */
  enum Check {
    BEFORE_THE_NEXT_OPEN, AFTER_THE_NEXT_OPEN
  }

  private final class Account {
    private final ActorId id;
    private final Fence fence;
    private long balance;

    Account(ActorId id, Fence fence) {
      this.id = id;
      this.fence = fence;
      this.balance = stored(id);
    }

    /** Begins a deposit, and returns the action that commits it. */
    Runnable beginDeposit() {
      Transaction transaction = store.begin();
      try {
        fence.check(transaction);
      } catch (StaleFenceException refused) {
        return transaction::close;
      }
      transaction.set(Bytes.utf8(id.value()), Bytes.littleEndian(balance + 1));
      return () -> {
        try (transaction) {
          if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
            balance++;
            confirmed++;
          }
        }
      };
    }
  }

  private AutoCloseable open(ActorId id, Fence fence) {
    accounts.put(id, new Account(id, usesFenceOfEpoch ? n1.driver().actors().fence(id).orElseThrow() : fence));
    return () -> accounts.remove(id);
  }

  private long stored(ActorId id) {
    Bytes value = store.call(transaction -> transaction.get(Bytes.utf8(id.value())));
    return value == null ? 0 : value.littleEndianLong();
  }

  private void runUntil(BooleanSupplier condition) {
    ManualMember.timeUntil(() -> {
      while (!actorThread.isEmpty()) {
        actorThread.remove().run();
      }
      return condition.getAsBoolean();
    }, STEP, n1);
  }

  /** Makes a late deposit in each closed worker, and one in each successor. Returns the sum of the stored balances. */
  private long depositAcrossAnOutage(Check check) {
    ManualMember.join(n1);
    IDS.forEach(n1.driver().actors()::activate);
    runUntil(() -> accounts.size() == IDS.size());
    List<Account> closed = List.copyOf(accounts.values());
    link.cut();
    runUntil(accounts::isEmpty);

    link.heal();
    List<Runnable> commits = check == Check.BEFORE_THE_NEXT_OPEN ? beginDeposits(closed) : List.of();
    runUntil(() -> accounts.size() == IDS.size());
    (check == Check.BEFORE_THE_NEXT_OPEN ? commits : beginDeposits(closed)).forEach(Runnable::run);

    beginDeposits(List.copyOf(accounts.values())).forEach(Runnable::run);
    return IDS.stream().mapToLong(this::stored).sum();
  }

  private static List<Runnable> beginDeposits(List<Account> all) {
    return all.stream().map(Account::beginDeposit).toList();
  }

  @ParameterizedTest
  @EnumSource
  void no_confirmed_write_is_lost_under_the_fence_that_the_factory_received(Check check) {
    long balances = depositAcrossAnOutage(check);

    assertThat(balances).isEqualTo(confirmed).isEqualTo(IDS.size());
  }

  /** This is a documented limit. It also shows that the other test can fail. */
  @Test
  void the_fence_of_the_epoch_does_not_exclude_the_writes_of_a_closed_worker() {
    usesFenceOfEpoch = true;

    long balances = depositAcrossAnOutage(Check.AFTER_THE_NEXT_OPEN);

    assertThat(confirmed - balances).as("lost deposits").isEqualTo(IDS.size());
  }
}
