package dev.rollcall.testkit;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreContract;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests each fault of a {@link StoreLink}. Also runs the store contract tests on a healthy link. */
class StoreLinkTest extends StoreContract {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes VALUE = Bytes.utf8("value");
  private static final Duration SHORT = Duration.ofMillis(20);

  private final AtomicLong nanos = new AtomicLong();
  private final Store shared = new MemoryStore(MemorySnapshot.EMPTY, nanos::get);
  private final StoreLink link = new StoreLink(shared);

  @Override
  public Store newStore() {
    return new StoreLink(new MemoryStore(MemorySnapshot.EMPTY, nanos::get));
  }

  @Override
  public void expireOpenTransactions(Store store) {
    nanos.addAndGet(StoreLimits.TRANSACTION_AGE.toNanos() + 1);
  }

  private Bytes stored() {
    return shared.call(transaction -> transaction.get(KEY));
  }

  private static void write(Store store) {
    try (Transaction transaction = store.begin()) {
      transaction.set(KEY, VALUE);
      transaction.commit();
    }
  }

  /** A write on another thread. The constructor returns once the write is blocked. */
  private final class WaitingWrite {
    private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    private final Thread thread = new Thread(() -> {
      try {
        write(link);
        interrupted.complete(Thread.currentThread().isInterrupted());
      } catch (RuntimeException e) {
        interrupted.completeExceptionally(e);
      }
    });

    WaitingWrite() {
      thread.start();
      await("the write waits").until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    }
  }

  @Test
  void cutting_a_store_connection_fails_its_open_transactions_and_discards_their_writes() {
    try (Transaction open = link.begin()) {
      ReadView snapshot = open.snapshot();
      open.set(KEY, VALUE);
      link.cutOff();
      for (Runnable call : List.<Runnable>of(link::begin, () -> open.get(KEY), () -> snapshot.get(KEY),
          () -> open.getRange(new KeyRange(KEY, VALUE)), () -> open.watch(KEY), open::commit)) {
        assertThatThrownBy(call::run).isInstanceOf(StoreUnavailableException.class);
      }
    }
    assertThat(stored()).isNull();
    link.heal();
    write(link);
    assertThat(stored()).isEqualTo(VALUE);
  }

  @Test
  void if_a_watched_key_changes_during_a_link_fault_the_watch_fires_only_after_the_link_heals() {
    for (Runnable fault : List.<Runnable>of(link::cutOff, link::hang, link::pause)) {
      CompletableFuture<Void> watch = link.call(transaction -> transaction.watch(KEY));
      fault.run();
      shared.run(transaction -> transaction.add(KEY, 1));
      assertThat(watch).as("%s", link).isNotDone();
      link.heal();
      assertThat(watch).isCompleted();
    }
  }

  @Test
  void a_hung_store_call_keeps_waiting_after_an_interrupt_and_completes_when_the_link_heals() throws Exception {
    link.hang();
    WaitingWrite write = new WaitingWrite();
    write.thread.interrupt();
    assertThat(stored()).isNull();
    assertThat(link.hasHeldTransactions()).isTrue();
    link.heal();
    assertThat(write.interrupted.get(1, MINUTES)).isTrue();
    assertThat(stored()).isEqualTo(VALUE);
    assertThat(link.hasHeldTransactions()).isFalse();
  }

  @Test
  void a_timeout_on_a_hung_link_makes_begin_throw_and_makes_commit_return_an_unknown_outcome() {
    try (Transaction open = link.begin(SHORT)) {
      open.set(KEY, VALUE);
      link.hang();
      assertThatThrownBy(() -> link.begin(SHORT)).isInstanceOf(StoreUnavailableException.class);
      assertThat(open.tryCommit()).isEqualTo(CommitOutcome.Unknown.INSTANCE);
    }
    link.heal();
    assertThat(stored()).isNull();
    assertThat(link.hasHeldTransactions()).isFalse();
  }

  @Test
  void a_hung_link_throws_instead_of_blocking_the_thread_that_injected_the_hang() {
    link.hang();
    assertThatIllegalStateException().isThrownBy(link::begin).withMessageContaining("would wait forever");
    link.pause();
    assertThatIllegalStateException().isThrownBy(() -> link.begin(SHORT)).withMessageContaining("(paused)");
  }

  @Test
  void transactions_on_a_slow_link_succeed_late_or_time_out() throws Exception {
    link.slow(SHORT);
    write(link);
    link.slow(Duration.ofDays(1));
    assertThatThrownBy(() -> link.begin(SHORT)).isInstanceOf(StoreUnavailableException.class);
    WaitingWrite write = new WaitingWrite();
    link.heal();
    assertThat(write.interrupted.get(1, MINUTES)).isFalse();
    assertThatIllegalArgumentException().isThrownBy(() -> link.slow(Duration.ZERO));
  }

  @Test
  void closing_a_store_connection_fails_its_calls_and_watches_but_leaves_the_shared_store_open() {
    CompletableFuture<Void> watch = link.call(transaction -> transaction.watch(KEY));
    link.hang();
    WaitingWrite write = new WaitingWrite();
    link.close();
    assertThatThrownBy(() -> write.interrupted.get(1, MINUTES)).hasCauseInstanceOf(StoreUnavailableException.class);
    assertThatThrownBy(watch::join).hasCauseInstanceOf(StoreUnavailableException.class);
    assertThatIllegalStateException().isThrownBy(link::begin);
    assertThatIllegalStateException().isThrownBy(link::heal);
    assertThat(stored()).isNull();
  }
}
