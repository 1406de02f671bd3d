package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests which transactions members attempt, and which events they report, during a store outage. */
class OutageInVirtualTimeTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final Map<String, Integer> tried = new TreeMap<>();
  private final List<String> events = new ArrayList<>();
  private boolean down;
  private boolean unknown;
  private int begun;

  private final Fleet fleet = new Fleet(new MemoryStore(), Unreliable::new, CONFIG, MemberSettings.of(CONFIG),
      (member, event, about) -> events.add(member.node() + ": " + event), 1);

  private void threeMembersJoin() {
    fleet.useMetrics(new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        tried.merge(action, 1, Integer::sum);
      }
    });
    for (int i = 0; i < 3; i++) {
      fleet.add().start();
    }
    fleet.time().pass(MINUTE);
    tried.clear();
    events.clear();
    begun = 0;
  }

  @Test
  void members_retry_only_heartbeats_during_a_store_outage() {
    threeMembersJoin();
    down = true;
    fleet.time().pass(CONFIG.leaseDuration().multipliedBy(3));
    assertThat(tried.keySet()).containsOnly("SendHeartbeat", "PrimaryStepDown");
    assertThat(tried.get("PrimaryStepDown")).isEqualTo(1);
    int others = begun - tried.get("SendHeartbeat") - tried.get("PrimaryStepDown");
    assertThat(others).as("polls and other reads until the first heartbeat failed").isLessThanOrEqualTo(3 * 3);
  }

  @Test
  void a_store_outage_expires_all_leases_but_removes_no_member() {
    threeMembersJoin();
    List<Long> before = incarnations();
    long term = fleet.primary().orElseThrow().process().primaryTerm();
    down = true;
    fleet.time().pass(CONFIG.failureTimeout().multipliedBy(2));
    assertThat(fleet.primary()).isEmpty();
    assertThat(fleet.members()).allMatch(member -> member.api().health().leaseLeft().isZero());
    down = false;
    fleet.time().pass(MINUTE);
    assertThat(fleet.recoveryBlocker()).isEmpty();
    assertThat(fleet.members()).allMatch(member -> member.api().health().isHealthy());
    assertThat(fleet.primary().orElseThrow().process().primaryTerm()).isBetween(term, term + 1);
    assertThat(incarnations()).isEqualTo(before);
    for (String node : List.of("n1", "n2", "n3")) {
      assertThat(events).containsSubsequence(node + ": leaseLost", node + ": leaseRegained");
    }
    assertThat(events).noneMatch(event -> event.endsWith("failed") || event.endsWith("suspected"));
  }

  private List<Long> incarnations() {
    return fleet.members().stream().map(member -> member.process().incarnation()).toList();
  }

  @Test
  void a_lease_expiry_is_reported_even_if_the_last_heartbeat_has_an_unknown_outcome() {
    threeMembersJoin();
    unknown = true;
    assertThat(fleet.passUntil(() -> down, MINUTE)).isPresent();
    fleet.time().pass(CONFIG.leaseDuration());
    assertThat(fleet.members().stream().filter(member -> !member.api().health().settled())).isNotEmpty();
    assertThat(events).contains("n1: leaseLost", "n2: leaseLost", "n3: leaseLost");
  }

  /** A store with a switchable outage, which can begin with a commit whose outcome is unknown. */
  private final class Unreliable extends ForwardingStore {
    Unreliable(Store store) {
      super(store);
    }

    @Override
    protected void beforeBegin() {
      begun++;
      if (down) {
        throw StoreUnavailableException.withoutStackTrace("simulated outage");
      }
    }

    @Override
    protected Transaction wrap(Transaction transaction) {
      return !unknown ? transaction : new ForwardingTransaction(transaction) {
        @Override
        public CommitOutcome tryCommit() {
          if (!hasWrites()) {
            return super.tryCommit();
          }
          delegate.close();
          down = true;
          return CommitOutcome.Unknown.INSTANCE;
        }
      };
    }
  }
}
