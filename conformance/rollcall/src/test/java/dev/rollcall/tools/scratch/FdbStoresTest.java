package dev.rollcall.tools.scratch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import dev.rollcall.tools.membership.MembershipFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@FdbCluster.Needed
class FdbStoresTest {
  private static final Bytes KEY = Bytes.utf8("key");

  private final Bytes mark = Bytes.utf8(UUID.randomUUID().toString());
  private Path cluster;
  private FdbStores stores;

  @BeforeEach
  void connect() {
    cluster = Path.of(System.getenv("FDB_CLUSTER_FILE"));
    stores = FdbStores.connect(cluster);
  }

  @AfterEach
  void disconnect() {
    stores.close();
  }

  private static List<KeyValue> contents(Store store) {
    try (Transaction transaction = store.begin()) {
      return transaction.getRange(KeyRange.ALL);
    }
  }

  private List<Bytes> valuesOfAllRuns() {
    try (Store all = FdbStore.open(
        FdbOptions.DEFAULT.withClusterFile(cluster).withPrefix(Bytes.utf8(FdbStores.PREFIX)))) {
      return contents(all).stream().map(KeyValue::value).toList();
    }
  }

  @Test
  void a_temporary_store_is_initially_empty_and_isolated_from_others_and_is_cleared_on_close() {
    try (Store one = stores.open(); Store other = stores.open(); Transaction transaction = one.begin()) {
      assertThat(contents(one)).isEmpty();
      transaction.set(KEY, mark);
      assertThat(transaction.tryCommit()).isInstanceOf(CommitOutcome.Committed.class);
      assertThat(contents(one)).containsExactly(new KeyValue(KEY, mark));
      assertThat(contents(other)).isEmpty();
      assertThat(valuesOfAllRuns()).contains(mark);
    }
    assertThat(valuesOfAllRuns()).doesNotContain(mark);
  }

  @Test
  void a_witness_trace_replays_on_foundationdb() throws IOException {
    ReplayResult result = new Replayer(new MembershipFactory().on(stores::open))
        .replay(TraceSource.file(Path.of("../traces/SecondNodeJoins.itf.json")), new ActionCoverage());
    assertThat(result).isInstanceOf(ReplayResult.Conforms.class);
  }
}
