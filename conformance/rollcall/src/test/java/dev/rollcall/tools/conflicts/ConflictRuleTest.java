package dev.rollcall.tools.conflicts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.SteppedCluster;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests which reads count as protected by a conflict. {@link ReadExemptionTest} covers the exemptions. */
class ConflictRuleTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final Bytes first = cluster.keys.node(n1.id);
  private final Bytes second = cluster.keys.node(cluster.member("n2").id);
  private final Bytes written = cluster.keys.node(NodeId.of("n3"));
  private final KeyRange nodes = cluster.keys.nodes();
  private final ConflictRule rule = new ConflictRule();
  private final Store store = rule.checked(new ForwardingStore(cluster.store) {
    @Override
    public Optional<Transaction> beginSpeculative(Duration timeout) {
      return Optional.of(begin());
    }
  });

  private void step(Runnable transactions) {
    rule.during(new NodeJoin(), n1.context, () -> {
      transactions.run();
      return null;
    });
  }

  private void commit(Consumer<Transaction> reads) {
    store.run(reads.andThen(transaction -> transaction.clear(written)));
  }

  private void passes(Consumer<Transaction> reads) {
    step(() -> commit(reads));
  }

  private void fails(String key, Consumer<Transaction> reads) {
    assertThatThrownBy(() -> passes(reads)).isInstanceOf(RuleViolation.class).hasMessageContaining("reads " + key);
  }

  @Test
  void a_snapshot_read_needs_a_conflict_from_before_or_after_it() {
    fails("cluster/test/nodes/n1", transaction -> transaction.snapshot().get(first));
    fails("cluster/test/nodes/n2", transaction -> {
      transaction.get(first);
      transaction.snapshot().getAll(List.of(first, second));
    });
    passes(transaction -> {
      transaction.get(first);
      transaction.snapshot().getAll(List.of(first, second));
      transaction.addReadConflict(second);
    });
  }

  @Test
  void a_range_needs_a_conflict_on_its_absent_keys_up_to_where_a_limit_ends_the_read() {
    fails("a range from cluster/test/nodes",
        transaction -> transaction.snapshot().getRange(nodes).forEach(entry -> transaction.get(entry.key())));
    for (boolean reverse : List.of(false, true)) {
      passes(transaction -> {
        transaction.snapshot().getRange(nodes, 1, reverse);
        transaction.getRange(nodes, 1, reverse);
      });
      fails("a range from cluster/test/nodes", transaction -> {
        transaction.snapshot().getRange(nodes, 2, reverse);
        transaction.getRange(nodes, 1, reverse);
      });
    }
  }

  @Test
  void a_key_that_was_overwritten_neither_needs_a_conflict_nor_gets_one() {
    passes(transaction -> {
      transaction.clear(first);
      transaction.snapshot().get(first);
    });
    fails("cluster/test/nodes/n2", transaction -> {
      transaction.snapshot().get(second);
      transaction.clear(second);
      transaction.get(second);
      transaction.addReadConflict(nodes);
    });
  }

  @Test
  void a_read_only_transaction_needs_no_conflicts() {
    step(() -> store.run(transaction -> transaction.snapshot().getRange(nodes)));
  }

  @Test
  void a_step_may_not_read_in_another_transaction_even_if_the_one_that_commits_reads_the_key_again() {
    Runnable read = () -> {
      try (Transaction other = store.begin()) {
        other.get(first);
      }
    };
    assertThatThrownBy(() -> passes(transaction -> read.run()))
        .hasMessageContainingAll("reads cluster/test/nodes/n1 outside the transaction that it commits", "unnoticed");
    assertThatThrownBy(() -> step(() -> {
      read.run();
      store.run(readOnly -> readOnly.get(second));
    })).hasMessageContaining("outside the transaction");
    assertThatThrownBy(() -> step(() -> {
      read.run();
      commit(transaction -> transaction.get(first));
    })).hasMessageContaining("outside the transaction");
  }

  @Test
  void the_reads_of_an_attempt_that_is_retried_do_not_count() {
    Store conflicting = rule.checked(new ScriptedStore(cluster.store, FaultScript.always(Fault.CONFLICT)));
    step(() -> {
      try (Transaction speculative = store.beginSpeculative(Duration.ofSeconds(1)).orElseThrow();
          Transaction aborted = conflicting.begin()) {
        speculative.get(first);
        aborted.get(first);
        aborted.clear(second);
        aborted.tryCommit();
      }
      commit(retry -> retry.get(second));
    });
    assertThat(cluster.contents().get(second)).isNotNull();
  }

  @Test
  void a_speculative_transaction_that_commits_is_checked() {
    assertThatThrownBy(() -> step(() -> {
      try (Transaction speculative = store.beginSpeculative(Duration.ofSeconds(1)).orElseThrow()) {
        speculative.snapshot().get(first);
        speculative.clear(written);
        speculative.commit();
      }
    })).hasMessageContaining("reads cluster/test/nodes/n1");
  }

  @Test
  void a_concurrent_step_neither_adds_to_the_reads_of_a_step_nor_ends_its_check() {
    passes(transaction -> passes(concurrent -> concurrent.get(second)));
    passes(transaction -> rule.concurrently(() -> store.run(poll -> poll.snapshot().get(second))));
    assertThatThrownBy(() -> step(() -> {
      passes(concurrent -> concurrent.get(first));
      commit(transaction -> transaction.snapshot().get(first));
    })).isInstanceOf(RuleViolation.class);
  }
}
