package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.MemberHealth;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.timing.Backoff;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import dev.rollcall.tools.simulate.cluster.InjectedFault;
import dev.rollcall.tools.simulate.cluster.UnreadableKeys;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that members back off, and say what they cannot read, while only some keys are unreadable. */
class UnreadableKeysTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final List<ActorId> SHARDS = Stream.of("a", "b", "c", "d").map(ActorId::of).toList();
  private static final String REPORT = " cannot be read, although heartbeats succeed";

  private final Fleet fleet = Fleets.checked(CONFIG, false, 1);

  @BeforeEach
  void checkRetries() {
    fleet.latency(new Latency(Duration.ofMillis(2), Duration.ZERO));
    fleet.checkRetries();
  }

  @AfterEach
  void shutDown() {
    Fleets.assertNoViolations(fleet);
    fleet.shutDown();
  }

  private FleetMember start(Consumer<MemberBuilder> options) {
    FleetMember member = fleet.add();
    member.launch(options).join();
    fleet.time().pass(Duration.ofSeconds(1));
    return member;
  }

  /** Starts three hosts of the shards, which all campaign in one election. The first is primary, and leads. */
  private void startThree() {
    for (int i = 0; i < 3; i++) {
      FleetMember member = start(builder -> builder.requiredActors(SHARDS).actorFactory((shard, fence) -> () -> {}));
      fleet.elections().campaign(member, ActorId.of("reports"));
    }
    fleet.time().pass(CONFIG.leaseDuration());
  }

  /** @param kinds separated by spaces */
  private void makeUnreadable(String kinds, boolean hangs) {
    List<KeyRange> ranges = Stream.of(kinds.split(" ")).map(UnreadableKeys.KINDS::get).toList();
    fleet.members().forEach(each -> each.storeFaults().makeUnreadable(ranges, hangs));
  }

  private void heal() {
    fleet.members().forEach(each -> each.storeFaults().heal());
  }

  /** Lets a minute pass, and asserts that reads keep failing. The simulator's rule limits their rate. */
  private void assertRetriesGoOn() {
    fleet.time().pass(MINUTE.dividedBy(2));
    long before = fleet.injectedFaults().getOrDefault(InjectedFault.FAIL_READS, 0L);
    fleet.time().pass(MINUTE.dividedBy(2));
    assertThat(fleet.injectedFaults().get(InjectedFault.FAIL_READS)).isGreaterThan(before + 5);
  }

  private static List<String> unreadableAt(FleetMember member) {
    return member.api().health().complaints().stream()
        .filter(issue -> issue.code() == Complaint.Code.KEYS_UNREADABLE).map(Complaint::text)
        .map(text -> text.substring(0, text.indexOf(REPORT))).toList();
  }

  static Set<String> kinds() {
    return UnreadableKeys.KINDS.keySet();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  @Tag("slow")
  void no_kind_of_key_causes_a_flood_during_a_failover_and_a_join(String kind) {
    startThree();
    FleetMember joiner = fleet.add();
    makeUnreadable(kind, false);
    fleet.node(1).crash();
    joiner.start();

    fleet.time().pass(MINUTE);
    heal();
    Fleets.awaitRecovery(fleet);
  }

  @ParameterizedTest
  @ValueSource(strings = {"arrivals", "elections/woken elections/vacancies"})
  void a_task_whose_reads_fail_at_once_backs_off(String kinds) {
    startThree();
    makeUnreadable(kinds, false);

    assertRetriesGoOn();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_leave_ends_soon_after_the_drain_timeout_although_the_drain_cannot_read_the_hosts(boolean hangs) {
    startThree();
    makeUnreadable("hosts", hangs);

    CompletableFuture<?> left = fleet.node(3).leave();

    Fleets.await(fleet, "the leave", left::isDone, fleet.settings().drainTimeout().plus(CONFIG.leaseDuration()));
    assertThat(left).isCompleted();
  }

  static Set<String> neededToRejoin() {
    return UnreadableKeys.NEEDED_TO_REJOIN;
  }

  /** The rule of fair steps excuses this wait, so each of the kinds must really be needed. */
  @ParameterizedTest
  @MethodSource("neededToRejoin")
  void a_failed_member_rejoins_only_once_it_can_read_the_keys_that_it_needs(String kind) {
    startThree();
    FleetMember failed = fleet.node(3);
    BooleanSupplier isFailed = () -> fleet.registry().state(failed.node()) == NodeState.FAILED;
    failed.pause();
    Fleets.await(fleet, "the failure", isFailed, MINUTE);
    makeUnreadable(kind, false);

    failed.resume();

    assertThat(fleet.passUntil(() -> !isFailed.getAsBoolean(), MINUTE)).isEmpty();
    heal();
    Fleets.awaitRecovery(fleet);
  }

  /** Here a step fails, which throws nothing. */
  @Test
  void a_candidate_whose_election_cannot_read_its_keys_backs_off() {
    start(builder -> {}).simulated().resign();
    fleet.time().pass(Duration.ofSeconds(1));
    makeUnreadable("suspicions", false);

    assertRetriesGoOn();
    assertThat(fleet.primary()).isEmpty();
    heal();
    Fleets.await(fleet, "a primary", () -> fleet.primary().isPresent(), Fleets.polls(fleet, 2));
  }

  @Test
  void a_lone_member_that_looks_for_nodes_that_cannot_join_backs_off() {
    fleet.network().enableProbes();
    start(builder -> builder.joinAwaitsProbes(true));
    makeUnreadable("suspicions", false);

    assertRetriesGoOn();
  }

  @ParameterizedTest
  @CsvSource({"arrivals, false, the actors that were moved to this node",
      "arrivals, true, the actors that were moved to this node",
      "elections/woken elections/vacancies, false, the wait queues of elections and locks",
      "evictions, true, the view and the primary"})
  void health_says_what_cannot_be_read_after_a_failure_timeout_and_the_member_stays_ready(
      String kinds, boolean hangs, String subject) {
    startThree();
    FleetMember member = fleet.node(2);
    makeUnreadable(kinds, hangs);

    assertThat(fleet.passUntil(() -> !unreadableAt(member).isEmpty(), MINUTE).orElseThrow())
        .isBetween(CONFIG.failureTimeout(), Fleets.timeouts(fleet, 1, 2).plus(fleet.settings().refreshInterval()));
    assertThat(fleet.passUntil(() -> {
      MemberHealth health = member.api().health();
      return !unreadableAt(member).equals(List.of(subject)) || !health.isReady() || health.needsRestart();
    }, MINUTE)).as("the report lasts").isEmpty();

    heal();
    Fleets.await(fleet, "the report ends", () -> unreadableAt(member).isEmpty(), Fleets.polls(fleet, 5));
  }

  /** A primary gives way at the very time that its report is due. */
  @ParameterizedTest
  @CsvSource({"placed, false", "placed, true", "epoch_floor, false"})
  void each_primary_reports_that_it_cannot_read_the_actors_of_a_failed_node(String kind, boolean hangs) {
    startThree();
    makeUnreadable(kind, hangs);
    fleet.node(1).crash();

    for (int term = 2; term <= 3; term++) {
      long expected = term;
      Fleets.await(fleet, "term " + term, () -> fleet.registry().primary().term() == expected, MINUTE);
      FleetMember primary = fleet.member(fleet.registry().primary().holder().orElseThrow().node());
      Fleets.await(fleet, "the report", () -> unreadableAt(primary).contains("the actors that need a new host"),
          Fleets.timeouts(fleet, 1, 3));
    }
  }

  /** Each attempt first reads the loads, which succeeds, and then waits for the strategy. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_overloaded_host_reports_that_it_cannot_read_the_strategies(boolean hangs) {
    FleetMember overloaded = start(builder -> builder.requiredActors(SHARDS).actorFactory((_, _) -> () -> {}));
    start(builder -> builder.actorFactory((_, _) -> () -> {}));
    makeUnreadable("strategies", hangs);

    Fleets.await(fleet, "the report", () -> unreadableAt(overloaded).contains("the load of the hosts"), MINUTE);

    heal();
    Fleets.await(fleet, "the report ends", () -> unreadableAt(overloaded).isEmpty(), Fleets.polls(fleet, 5));
  }

  /** Only the poll that the failure detector shares with the waiters reads this key. */
  @Test
  void a_failure_in_the_shared_poll_is_reported_by_the_task_whose_keys_are_unreadable() {
    startThree();
    makeUnreadable("elections/vacancies", false);

    assertRetriesGoOn();
    assertThat(unreadableAt(fleet.node(2))).containsExactly("the wait queues of elections and locks");
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void a_campaign_or_a_lock_request_reports_that_it_cannot_read_its_keys(boolean isLock, boolean hangs) {
    FleetMember member = start(builder -> {});
    makeUnreadable("elections/waiters", hangs);
    CompletableFuture<?> request =
        isLock ? member.api().lock("billing").acquireAsync() : member.api().election("reports").campaign();

    fleet.time().pass(MINUTE);
    assertThat(unreadableAt(member)).containsExactly("the keys of elections and locks");
    assertThat(member.api().health().isReady()).isTrue();

    heal();
    Fleets.await(fleet, "success", () -> request.isDone() && member.api().health().isHealthy(), Fleets.polls(fleet, 2));
    assertThat(request).isCompleted();
  }

  @Test
  void the_report_ends_with_the_lease_because_heartbeats_no_longer_succeed() {
    startThree();
    FleetMember member = fleet.node(2);
    makeUnreadable("arrivals", false);
    Fleets.await(fleet, "the report", () -> !unreadableAt(member).isEmpty(), MINUTE);

    member.cut();
    fleet.time().pass(CONFIG.leaseDuration().plus(Backoff.longestFor(CONFIG.leaseDuration())));

    assertThat(unreadableAt(member)).isEmpty();
  }

  @Test
  void heartbeats_that_often_fail_are_not_reported_as_unreadable_keys() {
    FleetMember member = start(builder -> {});
    Bytes heartbeat = fleet.keys().heartbeat(member.node());
    AtomicInteger writes = new AtomicInteger();
    member.storeFaults().intercept(transaction -> new ForwardingTransaction(transaction) {
      @Override
      public void set(Bytes key, Bytes value) {
        if (key.equals(heartbeat) && writes.incrementAndGet() % 4 != 0) {
          throw StoreUnavailableException.withoutStackTrace("injected failure");
        }
        super.set(key, value);
      }
    });

    assertThat(fleet.passUntil(() -> !unreadableAt(member).isEmpty(), MINUTE)).isEmpty();
    assertThat(writes).hasValueGreaterThan(40);
  }

  @Test
  void an_outage_of_the_whole_store_is_not_reported_as_unreadable_keys_and_ends_with_the_first_heartbeat() {
    startThree();
    fleet.members().forEach(FleetMember::cut);
    assertThat(fleet.passUntil(() -> !unreadableAt(fleet.node(2)).isEmpty(), MINUTE)).isEmpty();

    fleet.members().forEach(FleetMember::heal);

    Fleets.await(fleet, "recovery",
        () -> fleet.hasRecovered() && fleet.members().stream().allMatch(each -> unreadableAt(each).isEmpty()),
        Backoff.longestFor(CONFIG.leaseDuration()).multipliedBy(2));
  }
}
