package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that after an actor moves away from a crashed member, only its new host can write. */
@Tag("realtime")
class FencedAccountsTest {
  private static final ActorId ACCOUNT = ActorId.of("account-4711");

  @Test
  void the_former_host_of_a_moved_account_cannot_change_its_balance() throws Exception {
    Members.Host first = new Members.Host();
    Members.Host next = new Members.Host();
    try (Store store = new MemoryStore();
        ClusterMember n1 = Members.join(store, "n1", next);
        ClusterMember n2 = Members.join(store, "n2", first)) {
      FencedAccounts accounts = new FencedAccounts(store);
      n2.actors().activate(ACCOUNT).get(60, TimeUnit.SECONDS);
      Fence old = Members.await(first::fence);
      assertThat(accounts.deposit(ACCOUNT, old, 100)).isEqualTo(100);

      Members.crash(n2);
      Fence current = Members.await(next::fence);
      assertThat(n1.actors().locate(ACCOUNT).join().orElseThrow().epoch()).isEqualTo(current.token());
      assertThat(accounts.deposit(ACCOUNT, current, 10)).isEqualTo(110);
      assertThatThrownBy(() -> accounts.deposit(ACCOUNT, old, 1)).isInstanceOf(StaleFenceException.class)
          .hasMessageContaining("in epoch 1, which has ended");
      assertThat(accounts.deposit(ACCOUNT, current, 0)).isEqualTo(110);
    }
  }
}
