package dev.rollcall.tools.simulate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.rollcall.ClusterMember;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The rules on transactions see only code that runs. So each place in the library that commits must do so in a
 * scenario, and must write there if it ever does. The quick set runs every scenario.
 */
class CommitSitesTest {
  /** Enough scenarios to reach all places. Running all of them would repeat the stage "members". */
  private static final List<String> SCENARIOS = List.of("an_observer_locates_an_actor_before_and_after_its_failover",
      "an_actor_migrates_with_a_single_activation", "cleanup_removes_the_receipt_of_a_departed_node",
      "cleanup_removes_what_a_dead_leader_and_a_dead_candidate_leave",
      "a_member_leaves_many_required_actors_to_the_one_that_has_claimed_them_until_that_stalls",
      "many_inactive_actors_are_forgotten_after_their_retention", "work_that_hangs_after_an_expiry_is_given_up",
      "a_campaign_waits_for_the_leader_and_then_completes", "rebalancing_pauses_while_a_host_has_another_strategy",
      "an_operator_removes_a_silent_primary_only_after_its_own_lease",
      "a_store_that_stalls_delays_neither_the_first_expiry_nor_a_later_one");

  /** These take no action: one only reads the settings, and the specifications leave the other's repairs out. */
  private static final Set<String> OF_OPERATORS = Set.of("DeadNode", "Doctor");
  /** These commit only to start a watch. */
  private static final Set<String> WATCHERS =
      Set.of("ActorLocations", "Arrivals", "ChangeWatch", "ElectionTask", "ObserverDriver");

  private final Set<Site> committing = new HashSet<>();
  private final Set<Site> writing = new HashSet<>();

  private record Site(String type, int line) {
    @Override
    public String toString() {
      return type + ".java:" + line;
    }
  }

  @Test
  void each_place_in_the_library_that_commits_does_so_in_a_scenario() {
    MemberBuild recording = Builds.withTransactions(RecordingTransaction::new);
    List<Site> sites = sitesInLibrary();
    for (String name : SCENARIOS) {
      assertThat(GuaranteeScenario.named(name)).as(name).singleElement()
          .satisfies(scenario -> assertThat(scenario.runVariants(recording, 1))
              .allSatisfy(run -> assertThat(run.failure()).isEmpty()));
    }

    assertThat(sites).map(Site::type).containsAll(OF_OPERATORS).containsAll(WATCHERS);
    assertThat(sites).filteredOn(site -> !OF_OPERATORS.contains(site.type) && !isReached(site))
        .as("The commits that no scenario reaches, and those of WATCHERS that write. Name a scenario in SCENARIOS")
        .isEmpty();
  }

  private boolean isReached(Site site) {
    return WATCHERS.contains(site.type) ? committing.contains(site) && !writing.contains(site) : writing.contains(site);
  }

  private static List<Site> sitesInLibrary() {
    return new ClassFileImporter().importUrl(ClusterMember.class.getProtectionDomain().getCodeSource().getLocation())
        .stream().filter(type -> !isPartOfStore(type)).flatMap(type -> type.getAccessesFromSelf().stream())
        .filter(CommitSitesTest::commits)
        .map(call -> new Site(topLevelName(call.getOriginOwner().getName()), call.getLineNumber())).toList();
  }

  /** A store only passes on the commits of others. */
  private static boolean isPartOfStore(JavaClass type) {
    return type.isAssignableTo(Transaction.class)
        || type.getPackageName().matches("dev\\.rollcall\\.(store|testkit)\\b.*");
  }

  private static boolean commits(JavaAccess<?> call) {
    JavaClass owner = call.getTargetOwner();
    return (owner.isAssignableTo(Transaction.class) && Set.of("commit", "tryCommit").contains(call.getName()))
        || (owner.isAssignableTo(Store.class) && Set.of("run", "call").contains(call.getName()));
  }

  private static String topLevelName(String className) {
    return className.substring(className.lastIndexOf('.') + 1).replaceFirst("\\$.*", "");
  }

  private final class RecordingTransaction extends ForwardingTransaction {
    RecordingTransaction(Transaction transaction) {
      super(transaction);
    }

    @Override
    public CommitOutcome tryCommit() {
      Site site = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
          .walk(frames -> frames.filter(frame -> !Transaction.class.isAssignableFrom(frame.getDeclaringClass())
              && !frame.getClassName().startsWith("dev.rollcall.store.")).findFirst())
          .map(caller -> new Site(topLevelName(caller.getClassName()), caller.getLineNumber())).orElseThrow();
      committing.add(site);
      if (hasWrites()) {
        writing.add(site);
      }
      return super.tryCommit();
    }
  }
}
