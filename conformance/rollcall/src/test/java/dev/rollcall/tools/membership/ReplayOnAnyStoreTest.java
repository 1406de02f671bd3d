package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.mutants.ProductionMutants;
import dev.rollcall.tools.scratch.EmptiedStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests replay on a store that, like a remote one, is accessible only through transactions. */
@Tag("slow")
class ReplayOnAnyStoreTest {
  private final List<Store> opened = new ArrayList<>();
  private final ActionCoverage coverage = new ActionCoverage();

  private Store open() {
    MemoryStore store = new MemoryStore();
    opened.add(store);
    return store;
  }

  private static List<TraceSource> witnesses() {
    return CommittedTraces.sourcesOf("membership");
  }

  private static ReplayResult replay(SystemUnderTest.Factory factory, Trace trace) {
    return new Replayer(factory).replay(trace.stream("trace"), new ActionCoverage());
  }

  private static List<Diverged> divergences(Supplier<Store> stores) throws IOException {
    List<Diverged> found = new ArrayList<>();
    for (TraceSource trace : witnesses()) {
      if (new Replayer(new MembershipFactory().on(stores)).replay(trace, new ActionCoverage()) instanceof Diverged d) {
        found.add(d);
      }
    }
    return found;
  }

  private void areClosed() {
    assertThat(opened).isNotEmpty().allSatisfy(
        store -> assertThatThrownBy(store::begin).hasMessage("the store is closed"));
  }

  @Test
  void witness_traces_give_the_same_results_on_an_external_store_as_on_the_embedded_one() throws IOException {
    ActionCoverage embedded = new ActionCoverage();
    for (TraceSource witness : witnesses()) {
      ReplayResult expected = new Replayer(new MembershipFactory()).replay(witness, embedded);
      assertThat(new Replayer(new MembershipFactory().on(this::open)).replay(witness, coverage)).isEqualTo(expected);
    }
    assertThat(coverage.counts()).isEqualTo(embedded.counts());
    assertThat(coverage.refusals().counts()).isEqualTo(embedded.refusals().counts());
    assertThat(opened).hasSameSizeAs(witnesses());
    areClosed();
  }

  @Test
  void closing_a_temporary_store_deletes_its_keys() {
    MemoryStore cluster = new MemoryStore();
    try (Store scratch = new EmptiedStore(cluster, ""); Transaction transaction = scratch.begin()) {
      transaction.set(Bytes.utf8("key"), Bytes.utf8("value"));
      assertThat(transaction.tryCommit()).isInstanceOf(CommitOutcome.Committed.class);
      assertThat(cluster.snapshot().getRange(KeyRange.ALL)).hasSize(1);
    }
    assertThat(cluster.snapshot().getRange(KeyRange.ALL)).isEmpty();
  }

  @Test
  void a_mutant_diverges_from_a_trace_at_the_same_step_on_an_external_store_as_on_the_embedded_one()
      throws IOException {
    MembershipFactory mutant = new MembershipFactory(ProductionMutants.protocols().get("MarkNodeFailed.quorum"));
    TraceSource witness = TraceSource.file(Path.of("../traces/MinorityDecidesNothingAlone.itf.json"));
    var embedded = (Diverged) new Replayer(mutant).replay(witness, coverage);
    var elsewhere = (Diverged) new Replayer(mutant.on(this::open)).replay(witness, coverage);
    assertThat(elsewhere.kind()).isEqualTo(embedded.kind());
    assertThat(elsewhere.step()).isEqualTo(embedded.step());
    assertThat(elsewhere.tried()).isEqualTo(embedded.tried());
    areClosed();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void replay_detects_a_store_that_loses_a_commit(int honest) throws IOException {
    assertThat(divergences(() -> LyingStore.losing(honest))).isNotEmpty().extracting(Diverged::kind)
        .contains(Kind.STATE_DIFFERS);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void replay_detects_a_store_that_commits_but_reports_a_conflict(int honest) throws IOException {
    List<Diverged> found = divergences(() -> LyingStore.applyingAConflict(honest));
    assertThat(found).extracting(Diverged::kind).contains(Kind.REFUSED);
    // During a FindSilent step, the harness renews the monitoring node's lease. If a renewal is refused, the lease
    // expires and the node detects no timeout. The state then differs from the trace.
    assertThat(found).filteredOn(diverged -> diverged.kind() != Kind.REFUSED).allSatisfy(diverged -> {
      assertThat(diverged.kind()).isEqualTo(Kind.STATE_DIFFERS);
      assertThat(diverged.expected().action()).isEqualTo("FindSilent");
      assertThat(diverged.details().note()).contains("The test harness also took these steps as part of this one:")
          .containsPattern("SendHeartbeat\\(p = \\w+\\), to keep its lease, refused: ");
    });
  }

  @Test
  void replay_detects_a_write_by_another_client_during_a_refused_step() {
    Store shared = new MemoryStore();
    Store disturbed = new ForeignWriteStore(shared, 12);
    var diverged = (Diverged) replay(new MembershipFactory().on(() -> disturbed), TwoNodes.join());
    assertThat(diverged.kind()).isEqualTo(Kind.CHANGED_THOUGH_REFUSED);
    assertThat(diverged.details().note()).contains("fingerprint.store gained ");
  }

  @Test
  void a_store_outage_is_not_mistaken_for_a_refusal_by_a_guard() {
    Store failing = new ScriptedStore(new MemoryStore(), begun -> begun == 3 ? Fault.UNAVAILABLE : Fault.NONE);
    var diverged = (Diverged) replay(new MembershipFactory().on(() -> failing), TwoNodes.join());
    assertThat(diverged.kind()).isEqualTo(Kind.CRASHED);
    assertThat(diverged.tried()).isPresent();
    assertThat(diverged.details().crash().orElseThrow()).hasMessageContaining("the store did not answer n");
  }

  @Test
  void a_trace_of_another_spec_is_rejected_before_a_store_is_opened() {
    TraceState nothing = new TraceState(0, TraceState.INIT, Map.of(), Map.of());
    SystemUnderTest.Factory factory = new MembershipFactory().on(this::open);
    assertThatThrownBy(() -> factory.start(TwoNodes.join().header(), nothing))
        .isInstanceOf(UnreplayableTraceException.class);
    assertThat(opened).isEmpty();
  }

  @Test
  void a_system_on_an_external_store_cannot_restore_a_snapshot() {
    Trace trace = TwoNodes.join();
    SystemUnderTest system = new MembershipFactory().on(this::open).start(trace.header(), trace.states().get(0));
    Object first = system.fingerprint();
    system.perform("NodeJoin", Map.of("p", Value.of("n1")));
    assertThat(Set.of(first, system.fingerprint())).hasSize(2);
    assertThatThrownBy(() -> ((ExplorableSystem) system).restore(first))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  /** Simulates another client that writes an unrelated key just before the nth transaction begins. */
  private static final class ForeignWriteStore extends ForwardingStore {
    private int before;

    ForeignWriteStore(Store store, int before) {
      super(store);
      this.before = before;
    }

    @Override
    protected void beforeBegin() {
      if (before-- == 0) {
        delegate.run(other -> other.set(Bytes.utf8("stray"), Bytes.utf8("1")));
      }
    }

    /** Disables cached read versions. They cause retries, so the injected fault would hit the wrong transaction. */
    @Override
    public Optional<Transaction> beginSpeculative(Duration timeout) {
      return Optional.empty();
    }

    /** Ignores the timeout, so that a slow machine cannot fail the replay. */
    @Override
    public Transaction begin(Duration timeout) {
      return begin();
    }
  }
}
