package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests store watches that fail or fire spuriously. Members must still see changes, although possibly later. */
class UnreliableWatchesTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private CompletableFuture<Void> useless;
  private final List<CompletableFuture<?>> open = new ArrayList<>();
  private int begun;
  private final Fleet fleet =
      new Fleet(new MemoryStore(), Watchless::new, CONFIG, SETTINGS, Fleet.Listener.SILENT, 1);

  private void twoMembersJoin() {
    fleet.network().disableProbes();
    fleet.add().start();
    fleet.add().start();
    fleet.time().pass(MINUTE);
  }

  private int begunInAMinute() {
    begun = 0;
    fleet.time().pass(MINUTE);
    return begun;
  }

  /**
   * Makes all store watches complete like the given future. This includes existing watches, because an idle member sets
   * no new ones.
   */
  private void allWatchesBecome(CompletableFuture<Void> watch) {
    useless = watch;
    watch.whenComplete((fired, failure) -> List.copyOf(open).forEach(pending -> {
      if (failure == null) {
        pending.complete(null);
      } else {
        pending.completeExceptionally(failure);
      }
    }));
  }

  /**
   * Makes all watches behave like the given one, and asserts that the store load stays bounded. The bound assumes two
   * polling tasks per member, each averaging two polls per poll interval.
   */
  private void assertBoundedLoadWith(CompletableFuture<Void> watch) {
    twoMembersJoin();
    int before = begunInAMinute();
    allWatchesBecome(watch);
    fleet.time().pass(MINUTE);
    int intervals = (int) MINUTE.dividedBy(SETTINGS.pollInterval());
    assertThat(begunInAMinute()).isBetween(before + 1, before + 2 * 2 * 3 * intervals);
  }

  @Test
  void watches_that_fail_immediately_are_retried_after_a_delay() {
    assertBoundedLoadWith(CompletableFuture.failedFuture(new StoreUnavailableException("too many watches")));
    assertThat(fleet.members()).allMatch(member -> member.api().health().complaints().stream()
        .anyMatch(complaint -> complaint.code() == Complaint.Code.WATCH_FAILED
            && complaint.text().endsWith("too many watches")));
  }

  @Test
  void watches_that_fire_spuriously_are_set_again_after_a_delay() {
    assertBoundedLoadWith(CompletableFuture.completedFuture(null));
    assertThat(fleet.members()).allMatch(member -> member.api().health().isHealthy());
  }

  @Test
  void a_member_still_sees_changes_while_its_watches_fail_and_is_healthy_once_the_watches_recover() {
    twoMembersJoin();
    allWatchesBecome(CompletableFuture.failedFuture(new StoreUnavailableException("too many watches")));
    fleet.time().pass(MINUTE);
    FleetMember third = fleet.add();
    third.start();
    assertThat(fleet.passUntil(() -> third.api().state() == NodeState.ACTIVE
        && fleet.members().stream().allMatch(member -> member.process().view().size() == 3), CONFIG.leaseDuration()))
        .isPresent();
    useless = null;
    fleet.time().pass(CONFIG.leaseDuration());
    assertThat(fleet.members()).allMatch(member -> member.api().health().isHealthy());
  }

  private final class Watchless extends ForwardingStore {
    Watchless(Store store) {
      super(store);
    }

    @Override
    protected void beforeBegin() {
      begun++;
    }

    @Override
    protected Transaction wrap(Transaction transaction) {
      return new ForwardingTransaction(transaction) {
        @Override
        public CompletableFuture<Void> watch(Bytes key) {
          if (useless != null) {
            return useless;
          }
          CompletableFuture<Void> watch = super.watch(key);
          open.add(watch);
          return watch;
        }
      };
    }
  }
}
