package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import com.apple.foundationdb.subspace.Subspace;
import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a process cannot append to the ledger after its role has failed over. */
@FdbCluster.Needed
@Tag("realtime")
class FencedLedgerTest {
  private static final ActorId WRITER = ActorId.of("writer");

  private FdbStore store;
  private Database database;
  private FencedLedger ledger;

  @BeforeEach
  void open() {
    Bytes prefix = FdbCluster.freshPrefix();
    database = FDB.selectAPIVersion(730).open(FdbCluster.file().toString());
    store = FdbStore.open(database, FdbOptions.DEFAULT.withPrefix(prefix));
    ledger = new FencedLedger(new Subspace(prefix.toByteArray()).get("application"), store);
  }

  @AfterEach
  void close() {
    store.close();
    database.close();
  }

  @Test
  void a_former_primary_cannot_append_to_the_ledger() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      Fence old = Members.await(n1::fence);
      assertThat(ledger.append(old, "by n1")).isEqualTo(1);

      Members.crash(n1);
      assertThat(ledger.append(Members.await(n2::fence), "by n2")).isEqualTo(2);
      assertThatThrownBy(() -> ledger.append(old, "by n1, too late")).isInstanceOf(StaleFenceException.class)
          .hasMessageContaining("term " + old.token() + ", which has ended");
    }
  }

  @Test
  void the_former_host_of_a_moved_actor_cannot_append_to_the_ledger() throws Exception {
    Members.Host first = new Members.Host();
    Members.Host next = new Members.Host();
    try (ClusterMember n1 = Members.join(store, "n1", next); ClusterMember n2 = Members.join(store, "n2", first)) {
      n2.actors().activate(WRITER).get(60, TimeUnit.SECONDS);
      Fence old = Members.await(first::fence);
      assertThat(ledger.append(old, "at n2")).isEqualTo(1);

      Members.crash(n2);
      assertThat(ledger.append(Members.await(next::fence), "at n1")).isEqualTo(2);
      assertThat(n1.actors().locate(WRITER).join().orElseThrow().host().node()).isEqualTo(n1.node());
      assertThatThrownBy(() -> ledger.append(old, "at n2, too late")).isInstanceOf(StaleFenceException.class)
          .hasMessageContaining("in epoch " + old.token() + ", which has ended");
    }
  }

  @Test
  void a_former_primary_cannot_write_asynchronously() throws Exception {
    AsyncSettings settings = new AsyncSettings(database, store);
    byte[] key = ledger.ledger().pack("limit");
    try (ClusterMember n1 = Members.join(store, "n1")) {
      Fence old = Members.await(n1::fence);
      settings.set(old, key, new byte[] {1}).join();

      n1.leave().get(60, TimeUnit.SECONDS);
      assertThatThrownBy(settings.set(old, key, new byte[] {2})::join).hasCauseInstanceOf(StaleFenceException.class);
      assertThat(database.readAsync(transaction -> transaction.get(key)).join()).containsExactly(1);
    }
  }
}
