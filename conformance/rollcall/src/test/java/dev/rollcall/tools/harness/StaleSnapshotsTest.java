package dev.rollcall.tools.harness;

import static dev.rollcall.tools.mutants.MutantFactory.withStoreWrapper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelExploration;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.mutants.ProductionMutants;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the stale reads that state exploration injects: a step reads the store as it was before the latest write, and
 * its commit is then checked for conflicts with that write.
 */
class StaleSnapshotsTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final Bytes KEPT = Bytes.utf8("kept");
  private static final Bytes UPDATED = Bytes.utf8("updated");
  private static final Bytes DELETED = Bytes.utf8("deleted");
  private static final Bytes INSERTED = Bytes.utf8("inserted");
  private static final Bytes OLD = Bytes.utf8("old");
  private static final Bytes NEW = Bytes.utf8("new");

  private final SharedStore shared = SharedStore.embedded();

  @BeforeEach
  void writeTwice() {
    step(first -> List.of(KEPT, UPDATED, DELETED).forEach(key -> first.set(key, OLD)));
    step(latest -> {
      latest.set(UPDATED, NEW);
      latest.set(INSERTED, NEW);
      latest.clear(DELETED);
    });
  }

  private void step(Consumer<Transaction> work) {
    shared.store().run(work);
    assertThat(shared.contents()).isNotEmpty();
  }

  private Transaction speculative() {
    return shared.beginSpeculative(Duration.ofSeconds(1)).orElseThrow();
  }

  @Test
  void a_cached_read_version_stays_stale_after_a_step_that_only_reads() {
    step(reading -> reading.get(UPDATED));
    try (Transaction stale = speculative()) {
      assertThat(stale.getAll(List.of(KEPT, UPDATED, DELETED, INSERTED))).containsExactly(OLD, OLD, OLD, null);
    }
  }

  @Test
  void a_stale_read_of_a_changed_key_causes_a_conflict() {
    MemorySnapshot before = shared.contents();
    List<Consumer<Transaction>> reads = List.of(stale -> stale.get(UPDATED), stale -> stale.get(DELETED),
        stale -> stale.get(INSERTED), stale -> stale.getRange(KeyRange.ALL));
    for (Consumer<Transaction> read : reads) {
      try (Transaction stale = speculative()) {
        read.accept(stale);
        stale.set(KEPT, NEW);
        assertThat(stale.tryCommit()).isEqualTo(CommitOutcome.Conflict.INSTANCE);
      }
      assertThat(shared.contents()).isSameAs(before);
    }
  }

  @Test
  void a_transaction_on_a_stale_snapshot_commits_to_the_current_store_contents_if_it_has_no_conflict() {
    MemorySnapshot before = shared.contents();
    try (Transaction stale = speculative()) {
      assertThat(stale.get(KEPT)).isEqualTo(stale.snapshot().get(UPDATED));
      stale.set(KEPT, NEW);
      assertThat(stale.tryCommit()).isInstanceOf(CommitOutcome.Committed.class);
    }
    assertThat(shared.contents().getAll(List.of(KEPT, UPDATED, DELETED, INSERTED)))
        .containsExactly(NEW, NEW, null, NEW);
    assertThat(shared.stale()).isSameAs(before);
  }

  @Test
  void a_commit_on_a_stale_snapshot_gets_a_new_versionstamp_after_a_step_with_two_commits() {
    Bytes log = Bytes.utf8("log");
    Consumer<Transaction> append = transaction -> transaction.setVersionstampedKey(log, Bytes.EMPTY, NEW);
    shared.store().run(append);
    step(append);

    try (Transaction stale = speculative()) {
      append.accept(stale);
      stale.commit();
    }

    assertThat(shared.contents().getRange(KeyRange.prefix(log))).hasSize(3);
  }

  @Test
  void an_outdated_read_counts_until_a_retry_repeats_it() {
    try (Transaction stale = speculative()) {
      stale.get(KEPT);
      assertThat(shared.outdatedReads().keys()).isEmpty();
      stale.getRange(KeyRange.ALL);
    }
    assertThat(shared.outdatedReads().keys())
        .containsExactly(Keys.describe(DELETED), Keys.describe(INSERTED), Keys.describe(UPDATED));
    step(retry -> retry.getRange(KeyRange.ALL));
    assertThat(shared.outdatedReads().keys()).isEmpty();
  }

  @Test
  void a_value_that_is_kept_across_a_conflict_counts_as_outdated() {
    try (Transaction stale = speculative()) {
      stale.getAll(List.of(UPDATED, DELETED));
      stale.set(KEPT, NEW);
      assertThat(stale.tryCommit()).isEqualTo(CommitOutcome.Conflict.INSTANCE);
    }
    step(retry -> {
      retry.get(DELETED);
      retry.set(KEPT, NEW);
    });
    assertThat(shared.outdatedReads().keys()).containsExactly(Keys.describe(UPDATED));
  }

  private static String divergence(ExplorableSystem.Factory factory) {
    return divergence("QuickClones", factory, ExploreOptions.ALL.withChecks(Set.of(Check.TRANSITION, Check.REFUSAL)));
  }

  private static String divergence(String model, ExplorableSystem.Factory factory, ExploreOptions options) {
    return ModelExploration
        .inLockstep(SPEC, Manifest.read(SPEC).model(model).orElseThrow(), 1, factory, options, List.of(), shown -> {})
        .exploration().divergence().orElseThrow().text("").replaceAll("\\s+", " ");
  }

  @Test
  @Tag("slow")
  void a_divergence_names_the_key_whose_outdated_value_was_read() {
    // This store passes off its cached read version as a fresh one, so a step trusts a refusal that no commit validates.
    ExplorableSystem.Factory flawed = withStoreWrapper(new MembershipFactory(), store -> new ForwardingStore(store) {
      @Override
      public Transaction begin(Duration timeout) {
        return delegate.beginSpeculative(timeout).orElseGet(() -> delegate.begin(timeout));
      }
    });
    assertThat(divergence(flawed)).contains(", after an outdated read: ")
        .containsPattern("Outdated read: the step's snapshot lacked the latest write to cluster/replay/");
  }

  @Test
  @Tag("slow")
  void a_step_that_keeps_an_outdated_value_for_its_retry_is_named_as_the_cause() {
    Map<Attempt, Boolean> kept = new WeakHashMap<>();
    ProtocolAction standard = new NodeJoinComplete();
    List<Guard<? super Attempt>> guards = new ArrayList<>(standard.guards());
    guards.set(guards.indexOf(Guards.QUORUM),
        new Guard<>("quorum", Refusal.NO_QUORUM, attempt -> kept.computeIfAbsent(attempt, Guards.QUORUM.test()::test)));
    MembershipFactory keepsQuorum =
        new MembershipFactory(Protocol.standard().with(GuardedAction.withGuards(standard, guards)));

    assertThat(divergence("Quick", keepsQuorum, ExploreOptions.ALL)).contains(", after an outdated read: ",
        "OutdatedReadsAreHarmless: NodeJoinComplete ends differently", "performed -> refused with NO_QUORUM",
        "lacked the latest write to cluster/replay/nodes/");
  }

  @Test
  void a_missing_guard_is_not_blamed_on_an_outdated_read() {
    assertThat(divergence(ProductionMutants.all().stream().filter(each -> each.name().equals("ElectPrimary.vacant"))
        .findFirst().orElseThrow().variant().factory())).doesNotContainIgnoringCase("outdated");
  }
}
