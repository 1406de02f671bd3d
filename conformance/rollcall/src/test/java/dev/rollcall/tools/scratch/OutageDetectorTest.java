package dev.rollcall.tools.scratch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.StoreOutageException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.membership.LyingStore;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.TwoNodes;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OutageDetectorTest {
  private static final Bytes KEY = Bytes.utf8("key");

  private static Store memory() {
    return new MemoryStore(MemorySnapshot.EMPTY, () -> 0);
  }

  private static ReplayResult replay(Store store) {
    return new Replayer(new MembershipFactory().on(() -> new OutageDetector(store)))
        .replay(TwoNodes.join().stream("trace"), new ActionCoverage());
  }

  static List<Fault> faults() {
    return List.of(Fault.UNAVAILABLE, Fault.unavailableAt(1), Fault.CONFLICT, Fault.UNKNOWN_COMMITTED,
        Fault.UNKNOWN_NOT_COMMITTED);
  }

  @ParameterizedTest
  @MethodSource("faults")
  @Tag("slow")
  void a_failure_of_the_database_in_any_transaction_is_an_outage_and_no_divergence(Fault fault) {
    AtomicLong last = new AtomicLong();
    assertThat(replay(new ScriptedStore(memory(), begun -> {
      last.set(begun);
      return Fault.NONE;
    }))).isInstanceOf(ReplayResult.Conforms.class);

    long outages = 0;
    for (long failing : LongStream.rangeClosed(0, last.get()).toArray()) {
      ScriptedStore store = new ScriptedStore(memory(), begun -> begun == failing ? fault : Fault.NONE);
      try {
        assertThat(replay(store)).isInstanceOf(ReplayResult.Conforms.class);
        assertThat(store.struck()).isZero();
      } catch (StoreOutageException e) {
        assertThat(e).hasCauseInstanceOf(StoreUnavailableException.class);
        outages++;
      }
    }
    assertThat(outages).isPositive();
  }

  @Test
  void a_lasting_outage_that_also_fails_the_cleanup_is_no_divergence() {
    Store lost = new EmptiedStore(new ScriptedStore(memory(), FaultScript.always(Fault.UNAVAILABLE)), "");

    assertThatThrownBy(() -> replay(lost)).isInstanceOf(StoreOutageException.class);
  }

  @Test
  void a_store_that_loses_a_commit_still_diverges() {
    assertThat(replay(LyingStore.losing(0))).isInstanceOf(ReplayResult.Diverged.class);
  }

  @Test
  void a_conflict_between_the_transactions_of_a_replay_is_no_outage() {
    try (Store store = new OutageDetector(memory()); Transaction outer = store.begin()) {
      outer.addReadConflict(KEY);
      outer.clear(KEY);
      store.run(inner -> inner.set(KEY, KEY));

      assertThat(outer.tryCommit()).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    }
  }
}
