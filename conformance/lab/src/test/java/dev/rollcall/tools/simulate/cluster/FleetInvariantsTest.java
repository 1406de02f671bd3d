package dev.rollcall.tools.simulate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.history.Guarantee;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Shows that the simulator's invariant checks can fail. */
class FleetInvariantsTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final MemoryStore store = new MemoryStore();

  private Fleet fleet(Protocol protocol) {
    Fleet fleet = new Fleet(store, CONFIG, MemberSettings.of(CONFIG), Fleet.Listener.SILENT, 1);
    fleet.useActions(new MemberActions(protocol, ActorActions.STANDARD));
    for (int i = 0; i < 5; i++) {
      fleet.add();
    }
    return fleet;
  }

  private FleetInvariants started(Fleet fleet) {
    FleetInvariants invariants = new FleetInvariants(fleet);
    fleet.members().forEach(FleetMember::start);
    fleet.time().pass(Duration.ofSeconds(5));
    fleet.members().get(0).api().actors().activate(ActorId.of("cart"));
    fleet.time().pass(Duration.ofSeconds(5));
    return invariants;
  }

  private void change(Consumer<Transaction> change) {
    try (Transaction transaction = store.begin()) {
      change.accept(transaction);
      transaction.tryCommit();
    }
  }

  /** Backs up the store, and returns an action that restores the backup. */
  private Runnable backup() {
    try (Transaction transaction = store.begin()) {
      List<KeyValue> backup = List.copyOf(transaction.getRange(KeyRange.ALL));
      return () -> change(restoring -> {
        restoring.clearRange(KeyRange.ALL);
        backup.forEach(entry -> restoring.set(entry.key(), entry.value()));
      });
    }
  }

  @Test
  void every_invariant_is_evaluated_and_holds_in_a_healthy_cluster() {
    Fleet fleet = fleet(Protocol.standard());
    FleetInvariants invariants = started(fleet);
    assertThat(invariants.violations()).isEmpty();
    assertThat(invariants.broken()).isEmpty();
    assertThat(FleetInvariants.CHECKED)
        .allSatisfy(property -> assertThat(invariants.evaluations(property)).isPositive());
    assertThat(invariants.evaluations(Guarantee.NO_SPLIT_BRAIN)).isEqualTo(invariants.checked());
  }

  /** The mutant lets a paused primary renew its lease after it was marked as failed and replaced. */
  @Test
  void renewing_the_lease_of_a_failed_node_violates_the_invariants_that_depend_on_leases() {
    Fleet fleet = fleet(Protocol.standard().with(GuardedAction.without(new SendHeartbeat() {
      @Override
      protected boolean isStillPrimary(Attempt attempt) {
        return true;
      }
    }, "alive")));
    FleetInvariants invariants = started(fleet);
    FleetMember primary = fleet.primary().orElseThrow();
    primary.pause();
    fleet.time().pass(MINUTE);
    assertThat(invariants.violations()).isEmpty();
    primary.resume();
    fleet.time().pass(MINUTE);
    assertThat(invariants.broken()).isEqualTo(EnumSet.of(Guarantee.NO_SPLIT_BRAIN,
        Guarantee.FAILED_MEANS_LEASE_OVER, Guarantee.PRIMARY_CLAIM_IS_CURRENT,
        Guarantee.SINGLE_ACTIVATION, Guarantee.RUNS_WHERE_PLACED,
        Guarantee.EPOCHS_NEVER_FALL));
    assertThat(invariants.violations()).hasSize(6).first().asString().startsWith("NoSplitBrain: n1 and n");
  }

  /** Restoring a backup reuses terms and view numbers, as docs/recovery.md warns. */
  @Test
  void restoring_an_old_backup_violates_the_invariants_on_terms_and_view_numbers() {
    Fleet fleet = fleet(Protocol.standard());
    FleetInvariants invariants = started(fleet);
    Runnable restore = backup();
    FleetMember first = fleet.primary().orElseThrow();
    first.crash();
    fleet.time().pass(MINUTE);
    FleetMember second = fleet.primary().orElseThrow();
    second.crash();
    fleet.time().pass(MINUTE);
    assertThat(fleet.primary()).isPresent();
    assertThat(invariants.violations()).isEmpty();
    restore.run();
    fleet.time().pass(MINUTE);
    assertThat(invariants.broken()).contains(Guarantee.TERMS_NEVER_FALL,
        Guarantee.VIEW_NUMBERS_NEVER_FALL, Guarantee.ONE_PRIMARY_PER_TERM, Guarantee.NO_SPLIT_BRAIN);
  }

  @Test
  void a_reused_view_number_is_detected() {
    Fleet fleet = fleet(Protocol.standard());
    FleetInvariants invariants = started(fleet);
    Runnable restore = backup();
    FleetMember sixth = fleet.add();
    sixth.start();
    fleet.time().pass(MINUTE);
    sixth.crash();
    restore.run();
    fleet.members().get(4).crash();
    fleet.time().pass(MINUTE);
    assertThat(invariants.broken())
        .contains(Guarantee.VIEW_NUMBERS_NEVER_FALL, Guarantee.MEMBERSHIP_CONSISTENCY);
    assertThat(invariants.violations())
        .anyMatch(violation -> violation.toString().contains("MembershipConsistency: view 6 is [n2, n3, n4, n5]"));
  }

  @Test
  void a_primary_without_a_node_record_is_detected() {
    Fleet fleet = fleet(Protocol.standard());
    FleetInvariants invariants = started(fleet);
    Bytes record = fleet.keys().node(fleet.primary().orElseThrow().node());
    change(transaction -> transaction.clear(record));
    fleet.time().pass(Duration.ofSeconds(10));
    assertThat(invariants.broken()).isEqualTo(Set.of(Guarantee.PRIMARY_IS_ACTIVE,
        Guarantee.PRIMARY_CLAIM_IS_CURRENT,
        Guarantee.FAILED_MEANS_LEASE_OVER, Guarantee.MEMBERSHIP_CONSISTENCY));
  }

  @Test
  void a_forgotten_violation_is_reported_again_when_it_recurs() {
    Fleet fleet = fleet(Protocol.standard());
    fleet.violated(Guarantee.TERMS_NEVER_FALL, "before");
    fleet.forgetViolations();
    fleet.violated(Guarantee.TERMS_NEVER_FALL, "after");
    assertThat(fleet.violations()).map(Violation::why).containsExactly("after");
  }
}
