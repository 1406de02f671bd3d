package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Complaint.Code;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetInvariants;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a damaged key has only a local effect, is reported by name, and is harmless once repaired. */
class DamageTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final ActorId LOST = ActorId.of("n3-actor1");
  private static final ActorId NEVER = ActorId.of("never");
  private static final int EACH = 4;

  private final List<String> events = new ArrayList<>();
  private int begun;
  private final Fleet fleet = new Fleet(Fleet.newStore(), Counting::new, CONFIG, SETTINGS,
      (member, event, about) -> events.add(member.node() + " " + event + " " + about), 1);
  private final FleetInvariants invariants = new FleetInvariants(fleet);

  /** A way to corrupt a stored value. */
  enum Corruption {
    GARBAGE(value -> Bytes.of((byte) 99, (byte) 1)),
    TRUNCATED(value -> value.slice(0, value.length() - 1)),
    OUT_OF_RANGE(Corruption::outOfRange);

    private final Function<Bytes, Bytes> change;

    Corruption(Function<Bytes, Bytes> change) {
      this.change = change;
    }

    /** Overwrites the first field of the encoded value, a number or a node state, with -1. */
    private static Bytes outOfRange(Bytes value) {
      byte[] bytes = value.toByteArray();
      boolean isCounter = bytes.length == Long.BYTES;
      Arrays.fill(bytes, isCounter ? 0 : 1, Math.min(bytes.length, isCounter ? Long.BYTES : 1 + Long.BYTES),
          (byte) 0xff);
      return Bytes.of(bytes);
    }
  }

  @BeforeEach
  void startMembersWithActors() {
    fleet.network().disableProbes();
    for (int i = 1; i <= 3; i++) {
      fleet.add().start();
      fleet.time().pass(MINUTE);
      for (int actor = 0; actor < EACH; actor++) {
        n(i).api().actors().activate(ActorId.of("n" + i + "-actor" + actor));
      }
    }
    fleet.time().pass(MINUTE);
    assertThat(fleet.recoveryBlocker()).isEmpty();
    assertThat(n(1).isPrimary()).isTrue();
    events.clear();
  }

  @AfterEach
  void assertNoViolations() {
    assertThat(invariants.violations()).isEmpty();
  }

  private FleetMember n(int number) {
    return fleet.members().get(number - 1);
  }

  private ActorHost process(int number) {
    return new ActorHost(n(number).node(), n(number).process().incarnation());
  }

  private Bytes get(Bytes key) {
    try (Transaction transaction = fleet.store().begin()) {
      return transaction.get(key);
    }
  }

  /** Writes the key, or clears it if the value is null. */
  private void put(Bytes key, Bytes value) {
    try (Transaction transaction = fleet.store().begin()) {
      if (value == null) {
        transaction.clear(key);
      } else {
        transaction.set(key, value);
      }
      transaction.tryCommit();
    }
  }

  private void harm(Bytes key, Corruption harm) {
    put(key, harm.change.apply(get(key)));
  }

  private int begunInAMinute() {
    begun = 0;
    fleet.time().pass(MINUTE);
    return begun;
  }

  private boolean reports(FleetMember member, Bytes key) {
    return member.isRunning() && member.api().health().complaints().stream().anyMatch(
        complaint -> complaint.code() == Code.DAMAGED_KEY && complaint.text().contains("'" + Keys.describe(key) + "'"));
  }

  private boolean reports(Code code) {
    return fleet.members().stream().anyMatch(m -> m.isRunning() && m.api().health().complainsOf(code));
  }

  /** Asserts that each affected member reports the damaged key once, and that the store load stays bounded. */
  private void assertReportedWithBoundedLoad(Bytes key, int baseline) {
    assertThat(begunInAMinute()).as("transactions").isLessThan(4 * baseline);
    assertThat(fleet.members()).anyMatch(member -> reports(member, key));
    for (FleetMember member : fleet.members()) {
      List<String> reports = events.stream().filter(event -> event.startsWith(member.node() + " damaged ")).toList();
      assertThat(reports).hasSize(reports(member, key) ? 1 : 0)
          .allMatch(event -> event.endsWith(" " + Keys.describe(key)));
    }
  }

  private void assertRecoversAfterRepair(Bytes key, Bytes value) {
    put(key, value);
    assertThat(fleet.passUntil(() -> fleet.recoveryBlocker().isEmpty() && !reports(Code.DAMAGED_KEY)
        && !reports(Code.MIGRATION_STUCK), MINUTE)).as("recovered: " + fleet.recoveryBlocker() + fleet).isPresent();
  }

  static Stream<Arguments> ofTheCluster() {
    return damaged(
        key("node", 2, (keys, node) -> keys.node(node.node())),
        key("heartbeat", 2, (keys, node) -> keys.heartbeat(node.node())),
        key("primary", 3, (keys, node) -> keys.primary()),
        key("view number", 3, (keys, node) -> keys.viewNumber()));
  }

  private static Stream<Arguments> damaged(Arguments... keys) {
    return Stream.of(keys).flatMap(key -> Stream.of(Corruption.values())
        .map(harm -> Arguments.of(Stream.concat(Stream.of(key.get()), Stream.of(harm)).toArray())));
  }

  /** Returns a test case: a key to damage, and how many nodes or actors must be unaffected. */
  private static Arguments key(String name, int unharmed, BiFunction<Keys, ActorHost, Bytes> key) {
    return Arguments.of(name, unharmed, key);
  }

  @ParameterizedTest(name = "{0} {3}")
  @MethodSource("ofTheCluster")
  @Tag("slow")
  void members_unrelated_to_a_damaged_key_keep_their_leases_and_actors(
      String name, int unharmed, BiFunction<Keys, ActorHost, Bytes> of, Corruption harm) {
    int baseline = begunInAMinute();
    Bytes key = of.apply(fleet.keys(), process(3));
    Bytes original = get(key);
    harm(key, harm);
    assertReportedWithBoundedLoad(key, baseline);
    for (int i = 1; i <= unharmed; i++) {
      assertThat(events).doesNotContain("n" + i + " leaseLost ");
      assertThat(n(i).api().actors().count()).isEqualTo(EACH);
      assertThat(n(i).process().lease().isLive(n(i).reading())).isTrue();
    }
    assertRecoversAfterRepair(key, original);
  }

  @Test
  void a_damaged_failure_vote_does_not_prevent_the_removal_of_a_dead_node() {
    Bytes key = fleet.keys().suspicion(n(3).node(), n(1).node());
    n(3).crash();
    put(key, new Suspicion(1, new Heartbeat(1, 1)).encode().slice(0, 5));
    fleet.time().pass(MINUTE);
    assertThat(events).contains("n1 damaged " + Keys.describe(key));
    assertThat(n(1).process().view().size()).isEqualTo(2);
    assertThat(get(key)).isNull();
    assertThat(fleet.passUntil(() -> !reports(Code.DAMAGED_KEY), MINUTE)).isPresent();
  }

  @Test
  void a_damaged_failure_vote_against_a_live_node_does_not_block_failover() {
    int baseline = begunInAMinute();
    Bytes key = fleet.keys().suspicion(n(3).node(), n(2).node());
    put(key, Bytes.of((byte) 99));
    assertReportedWithBoundedLoad(key, baseline);
    assertThat(events).noneMatch(event -> event.contains("leaseLost"));
    n(1).crash();
    assertThat(fleet.passUntil(() -> fleet.primary().isPresent() && n(2).process().view().size() == 2, MINUTE))
        .isPresent();
    assertRecoversAfterRepair(key, null);
  }

  @ParameterizedTest
  @EnumSource(Corruption.class)
  void a_damaged_primary_record_blocks_elections_but_not_joins(Corruption harm) {
    Bytes key = fleet.keys().primary();
    Bytes original = get(key);
    harm(key, harm);
    CompletableFuture<MembershipView> joined = fleet.add().start();
    assertThat(fleet.passUntil(() -> joined.isDone() && fleet.members().stream()
        .allMatch(member -> member.process().view().size() == 4), MINUTE)).isPresent();
    n(1).crash();
    fleet.time().pass(MINUTE);
    assertThat(fleet.primary()).isEmpty();
    assertThat(List.of(n(2), n(3), n(4))).allMatch(member -> reports(member, key))
        .allMatch(member -> member.process().lease().isLive(member.reading()));
    assertRecoversAfterRepair(key, original);
    assertThat(n(1).isRunning()).isFalse();
  }

  static Stream<Arguments> ofActors() {
    Stream<Arguments> changed = damaged(
        key("placement", EACH - 1, (keys, n3) -> keys.actors().placement(LOST)),
        key("counter", EACH, (keys, n3) -> keys.actors().host(n3)));
    Stream<Arguments> added = Stream.of(
        key("listed, never placed", EACH, (keys, n3) -> keys.actors().placed(n3, NEVER)),
        key("listed, placed at n2", EACH, (keys, n3) -> keys.actors().placed(n3, ActorId.of("n2-actor1"))),
        key("listed under no name", EACH, (keys, n3) -> keys.actors().placed(n3).begin().concat(Bytes.of((byte) 7))))
        .map(key -> Arguments.of(key.get()[0], key.get()[1], key.get()[2], null));
    return Stream.concat(changed, added);
  }

  @ParameterizedTest(name = "{0} {3}")
  @MethodSource("ofActors")
  @Tag("slow")
  void the_actors_of_a_crashed_member_are_migrated_unless_their_own_stored_data_is_damaged(
      String name, int moving, BiFunction<Keys, ActorHost, Bytes> of, Corruption harm) {
    int baseline = begunInAMinute();
    Bytes key = of.apply(fleet.keys(), process(3));
    boolean counter = key.equals(fleet.keys().actors().host(process(3)));
    Bytes original = get(key);
    put(key, harm == null ? Bytes.EMPTY : harm.change.apply(original));
    n(3).crash();
    assertThat(fleet
        .passUntil(() -> n(1).api().actors().count() + n(2).api().actors().count() == 2 * EACH + moving, MINUTE))
        .as("moved").isPresent();
    if (counter) {
      // The damaged actor counter is deleted, because its host has crashed and has no actors left.
      assertThat(fleet.passUntil(() -> get(key) == null && !reports(Code.DAMAGED_KEY), MINUTE)).isPresent();
      assertThat(events).contains("n1 damaged " + Keys.describe(key));
    } else {
      assertReportedWithBoundedLoad(key, baseline);
    }
    assertRecoversAfterRepair(key, key.equals(fleet.keys().actors().placement(LOST)) ? original : null);
  }

  @Test
  void a_stray_activation_key_is_reported_and_does_not_block_other_actors() {
    Bytes key = fleet.keys().actors().arrival(process(1), ActorId.of("n2-actor0"));
    put(key, Bytes.EMPTY);
    int baseline = begunInAMinute();
    assertReportedWithBoundedLoad(key, baseline);
    n(3).crash();
    assertThat(fleet.passUntil(fleet::arePlacedActorsRunning, MINUTE)).isPresent();
    fleet.time().pass(SETTINGS.drainTimeout().plus(CONFIG.leaseDuration().multipliedBy(2)));
    assertThat(n(1).api().health().complaints())
        .anyMatch(complaint -> complaint.code() == Code.MIGRATION_STUCK && complaint.text().contains("n2-actor0"));
    assertRecoversAfterRepair(key, null);
  }

  @Test
  void a_full_batch_of_stray_activation_keys_does_not_block_other_actors() {
    ActorKeys keys = fleet.keys().actors();
    for (int i = 0; i < 300; i++) {
      ActorId actor = ActorId.of("a" + i);
      put(keys.arrival(process(1), actor), Bytes.EMPTY);
      put(keys.placement(actor), Bytes.of((byte) 99));
    }
    n(3).crash();
    assertThat(fleet.passUntil(() -> n(1).api().actors().count() == EACH + EACH / 2, MINUTE)).isPresent();
  }

  @Test
  void a_full_batch_of_damaged_placement_records_does_not_block_other_migrations() {
    ActorKeys keys = fleet.keys().actors();
    for (int i = 0; i < 300; i++) {
      ActorId actor = ActorId.of("a" + i);
      put(keys.placed(process(3), actor), Bytes.EMPTY);
      put(keys.placement(actor), Bytes.of((byte) 99));
    }
    n(3).crash();
    assertThat(fleet.passUntil(() -> n(1).api().actors().count() + n(2).api().actors().count() == 3 * EACH,
        MINUTE)).isPresent();
    assertThat(n(1).api().health().complaints()).filteredOn(c -> c.code() == Code.DAMAGED_KEY).hasSize(17);
  }

  @Test
  void the_primary_reports_an_actor_that_cannot_be_migrated() {
    harm(fleet.keys().actors().placement(LOST), Corruption.TRUNCATED);
    n(3).crash();
    fleet.time().pass(MINUTE);
    assertThat(reports(Code.MIGRATION_STUCK)).isFalse();
    fleet.time().pass(SETTINGS.drainTimeout().plus(CONFIG.leaseDuration().multipliedBy(2)));
    assertThat(n(1).api().health().complaints())
        .anyMatch(complaint -> complaint.code() == Code.MIGRATION_STUCK && complaint.text().contains(LOST.value()));
  }

  static Stream<Arguments> readByAJoin() {
    return damaged(
        key("node", 0, (keys, n3) -> keys.node(n3.node())),
        key("view number", 0, (keys, n3) -> keys.viewNumber()),
        key("format", 0, (keys, n3) -> keys.format()),
        key("incarnation", 0, (keys, n3) -> keys.incarnation()));
  }

  @ParameterizedTest(name = "{0} {3}")
  @MethodSource("readByAJoin")
  @Tag("slow")
  void a_join_that_reads_a_damaged_key_fails_with_an_error_naming_the_key_and_leaves_no_node_record(
      String name, int ignored, BiFunction<Keys, ActorHost, Bytes> of, Corruption harm) {
    Bytes key = of.apply(fleet.keys(), process(3));
    Bytes original = get(key);
    harm(key, harm);
    FleetMember fourth = fleet.add();
    CompletableFuture<MembershipView> joined = fourth.start();
    assertThat(fleet.passUntil(joined::isDone, CONFIG.leaseDuration())).isPresent();
    assertThatThrownBy(joined::join).hasCauseInstanceOf(DamagedValueException.class)
        .hasMessageContaining("'" + Keys.describe(key) + "'");
    fleet.time().pass(CONFIG.leaseDuration());
    assertThat(fourth.api().state()).isEqualTo(NodeState.LEFT);
    assertThat(get(fleet.keys().node(fourth.node()))).isNull();
    put(key, original);
    CompletableFuture<MembershipView> again = fourth.rejoin();
    assertThat(fleet.passUntil(again::isDone, MINUTE)).isPresent();
    assertThat(again.join().size()).isEqualTo(4);
    assertRecoversAfterRepair(key, get(key));
  }

  @ParameterizedTest
  @EnumSource(Corruption.class)
  void a_member_can_still_leave_gracefully_if_its_stored_actor_count_is_damaged(Corruption harm) {
    harm(fleet.keys().actors().host(process(3)), harm);
    CompletableFuture<Void> left = n(3).leave();
    assertThat(fleet.passUntil(left::isDone, SETTINGS.drainTimeout().plus(MINUTE))).isPresent();
    assertThat(fleet.passUntil(() -> n(1).api().actors().count() + n(2).api().actors().count() == 3 * EACH,
        MINUTE)).isPresent();
  }

  private final class Counting extends ForwardingStore {
    Counting(Store store) {
      super(store);
    }

    @Override
    protected void beforeBegin() {
      begun++;
    }
  }
}
