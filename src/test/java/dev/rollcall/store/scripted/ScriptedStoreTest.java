package dev.rollcall.store.scripted;

import static dev.rollcall.store.StoreFixture.commit;
import static dev.rollcall.store.StoreFixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreContract;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests that a scripted store meets the store contract without faults, and injects each scripted fault. */
class ScriptedStoreTest extends StoreContract {

  private final MemoryStore memory = new MemoryStore();
  private final AtomicLong nanos = new AtomicLong();

  @Override
  public Store newStore() {
    return new ScriptedStore(new MemoryStore(MemorySnapshot.EMPTY, nanos::get), FaultScript.always(Fault.NONE));
  }

  @Override
  public void expireOpenTransactions(Store store) {
    nanos.addAndGet(StoreLimits.TRANSACTION_AGE.toNanos() + 1);
  }

  private Store scripted(Fault... faults) {
    return new ScriptedStore(memory, FaultScript.inOrder(faults));
  }

  private static CommitOutcome setA(Store store) {
    try (Transaction t = store.begin()) {
      t.set(A, ONE);
      return t.tryCommit();
    }
  }

  @Test
  void a_commit_that_fails_with_an_injected_conflict_writes_nothing() {
    assertThat(setA(scripted(Fault.CONFLICT))).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    assertThat(read(memory, A)).isNull();
  }

  @Test
  void an_injected_fault_can_apply_a_commit_but_report_its_outcome_as_unknown() {
    assertThat(setA(scripted(Fault.UNKNOWN_COMMITTED))).isEqualTo(CommitOutcome.Unknown.INSTANCE);
    assertThat(read(memory, A)).isEqualTo(ONE);
  }

  @Test
  void an_injected_fault_can_discard_a_commit_and_report_its_outcome_as_unknown() {
    assertThat(setA(scripted(Fault.UNKNOWN_NOT_COMMITTED))).isEqualTo(CommitOutcome.Unknown.INSTANCE);
    assertThat(read(memory, A)).isNull();
  }

  @Test
  void a_commit_with_a_real_conflict_reports_the_conflict_instead_of_an_injected_unknown_outcome() {
    try (Transaction t = scripted(Fault.UNKNOWN_COMMITTED).begin()) {
      t.get(A);
      t.set(B, ONE);
      commit(memory, other -> other.set(A, ONE));
      assertThat(t.tryCommit()).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    }
  }

  @Test
  void injected_commit_faults_do_not_affect_read_only_transactions() {
    Store store = scripted(Fault.CONFLICT, Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED);
    for (int i = 0; i < 3; i++) {
      commit(store, t -> t.get(A));
    }
  }

  @Test
  void begin_throws_if_the_store_is_unavailable() {
    assertThatThrownBy(scripted(Fault.UNAVAILABLE)::begin).isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("call 0 of transaction 0");
  }

  @Test
  void an_injected_outage_fails_all_remaining_calls_of_the_transaction_and_discards_its_writes() {
    try (Transaction t = scripted(Fault.unavailableAt(3)).begin()) {
      t.set(A, ONE);
      t.get(B);
      assertThatThrownBy(() -> t.snapshot().getRange(KeyRange.ALL)).isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("call 3 of transaction 0");
      assertThatThrownBy(() -> t.get(B)).isInstanceOf(StoreUnavailableException.class);
      assertThatThrownBy(t::commit).isInstanceOf(StoreUnavailableException.class);
    }
    assertThat(read(memory, A)).isNull();
    assertThat(memory.snapshot()).isEmpty();
  }

  @Test
  void an_outage_at_commit_applies_nothing() {
    assertThatThrownBy(() -> setA(scripted(Fault.unavailableAt(2)))).isInstanceOf(StoreUnavailableException.class);
    assertThat(read(memory, A)).isNull();
  }

  @Test
  void faults_are_injected_in_order_until_the_script_ends() {
    Store store = scripted(Fault.NONE, Fault.CONFLICT);
    assertThat(setA(store)).isInstanceOf(CommitOutcome.Committed.class);
    assertThat(setA(store)).isInstanceOf(CommitOutcome.Conflict.class);
    assertThat(setA(store)).isInstanceOf(CommitOutcome.Committed.class);
  }

  @Test
  void each_injected_fault_is_counted_once() {
    ScriptedStore store = new ScriptedStore(memory, FaultScript.inOrder(Fault.UNAVAILABLE,
        Fault.unavailableAt(1), Fault.CONFLICT, Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED));
    assertThatThrownBy(() -> setA(store)).isInstanceOf(StoreUnavailableException.class);
    assertThat(store.struck()).isEqualTo(1);
    assertThatThrownBy(() -> setA(store)).isInstanceOf(StoreUnavailableException.class);
    assertThat(store.struck()).isEqualTo(2);
    for (int met = 3; met <= 5; met++) {
      setA(store);
      assertThat(store.struck()).isEqualTo(met);
    }
    setA(store);
    assertThat(store.struck()).isEqualTo(5);
  }

  @Test
  void a_fault_that_is_never_triggered_is_not_counted() {
    ScriptedStore store = new ScriptedStore(memory,
        FaultScript.inOrder(Fault.CONFLICT, Fault.unavailableAt(9), Fault.UNKNOWN_COMMITTED));
    commit(store, t -> t.get(A));
    setA(store);
    try (Transaction t = store.begin()) {
      t.get(A);
      t.set(B, ONE);
      commit(memory, other -> other.set(A, ONE));
      t.tryCommit();
    }
    assertThat(store.struck()).isZero();
  }

  @Test
  void watches_of_a_transaction_that_is_not_applied_are_cancelled() {
    try (Transaction t = scripted(Fault.UNKNOWN_NOT_COMMITTED).begin()) {
      CompletableFuture<Void> watch = t.watch(A);
      t.set(B, ONE);
      t.tryCommit();
      assertThat(watch).isCancelled();
    }
  }
}
