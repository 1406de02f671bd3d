package dev.rollcall.runtime.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Departures;
import dev.rollcall.protocol.schema.Failures;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that retention periods continue across primaries. */
class RetentionPeriodsTest {
  private static final Keys KEYS = new Keys("test");
  private static final NodeId GUEST = NodeId.of("guest");
  private static final Duration PERIOD = Duration.ofMinutes(8);
  private static final Duration SCAN = PERIOD.dividedBy(8);
  private static final Duration STEP = ManualMember.SETTINGS.pollInterval();
  private static final MemberSettings SETTINGS =
      ManualMember.SETTINGS.withForgetAfter(PERIOD).withRejoinDelay(Duration.ZERO);

  private final MemoryStore store = new MemoryStore();
  private final Departures departures = new Departures(KEYS, Layer.MEMBERSHIP);
  private ManualMember primary;
  private int primaries;
  private Duration now = Duration.ZERO;

  enum Data { FAILED_RECORD, LEFTOVERS, ELECTION }

  @BeforeEach
  void startFirstPrimary() {
    startPrimary(Duration.ZERO);
  }

  @ParameterizedTest
  @EnumSource
  void new_primaries_continue_the_period(Data data) {
    guestDeparts(data);

    assertThat(timeUntilRemoved(data)).isBetween(PERIOD, PERIOD.plus(SCAN.multipliedBy(2)));
  }

  @ParameterizedTest
  @EnumSource(names = {"FAILED_RECORD", "LEFTOVERS"})
  void a_node_that_returns_and_departs_between_two_scans_begins_a_new_period(Data data) {
    guestDeparts(data);
    pass(PERIOD.dividedBy(2));
    replacePrimary(Duration.ZERO);
    List<Bytes> before = storedDepartures();

    guestDeparts(data);

    assertThat(storedDepartures()).as("no scan has seen the node return").isEqualTo(before);
    assertThat(timeUntilRemoved(data)).isBetween(PERIOD, PERIOD.plus(SCAN.multipliedBy(2)));
  }

  @ParameterizedTest
  @EnumSource
  void a_time_in_the_future_is_replaced(Data data) {
    replacePrimary(Duration.ofDays(3650));
    guestDeparts(data);
    pass(SCAN);

    assertThat(timeUntilRemoved(data)).isBetween(PERIOD, PERIOD.plus(SCAN.multipliedBy(2)));
  }

  @Test
  void a_primary_whose_clock_is_far_ahead_removes_only_the_data_of_departed_nodes() {
    guestDeparts(Data.FAILED_RECORD);
    pass(SCAN);
    replacePrimary(Duration.ofDays(3650));
    assertThat(isStored(Data.FAILED_RECORD)).isFalse();

    ManualMember guest = joinedGuest();
    pass(SCAN.multipliedBy(2), guest);

    assertThat(guest.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(isStored(Data.LEFTOVERS)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, Long.MAX_VALUE})
  void an_extreme_time_does_not_stop_the_cleanup(long millis) {
    guestDeparts(Data.LEFTOVERS);
    pass(SCAN);
    overwriteTimes(Departures.encode(millis));

    assertThat(timeUntilRemoved(Data.LEFTOVERS)).isLessThan(PERIOD.plus(SCAN.multipliedBy(2)));
  }

  @Test
  void a_damaged_time_is_replaced() {
    guestDeparts(Data.LEFTOVERS);
    pass(SCAN);
    overwriteTimes(Bytes.utf8("damaged"));

    assertThat(timeUntilRemoved(Data.LEFTOVERS)).isBetween(PERIOD, PERIOD.plus(SCAN.multipliedBy(2)));
  }

  @Test
  void one_scan_stores_the_times_of_more_nodes_than_one_transaction_takes() {
    StoreFixture.commit(store, transaction -> IntStream.range(0, 1_001)
        .forEach(i -> transaction.set(KEYS.failures(NodeId.of("gone-" + i)), new Failures(1, 0).encode())));

    pass(SCAN);

    assertThat(storedDepartures()).hasSize(1_001);
  }

  @Test
  void no_key_of_a_departed_node_remains() {
    guestDeparts(Data.ELECTION);
    assertThat(Kinds.PROBER.get(registry(), GUEST)).isPresent();

    pass(PERIOD.plus(SCAN.multipliedBy(2)).multipliedBy(2));

    assertThat(store.snapshot().getRange(KEYS.all())).map(entry -> Keys.describe(entry.key()))
        .noneMatch(key -> key.contains(GUEST.value()));
  }

  /** Returns how long the data stays, if the primary is replaced now, and then four times in each period. */
  private Duration timeUntilRemoved(Data data) {
    Duration began = now;
    Duration nextRollout = now;
    while (isStored(data)) {
      assertThat(now.minus(began)).isLessThan(PERIOD.multipliedBy(2));
      if (now.compareTo(nextRollout) >= 0) {
        nextRollout = now.plus(PERIOD.dividedBy(4));
        replacePrimary(Duration.ZERO);
      }
      pass(STEP);
    }
    return now.minus(began);
  }

  private boolean isStored(Data data) {
    return switch (data) {
      case FAILED_RECORD -> registry().state(GUEST) == NodeState.FAILED;
      case LEFTOVERS -> Kinds.RECEIPT.get(registry(), GUEST).isPresent();
      case ELECTION -> new Placements(store.snapshot(), KEYS.elections()).placement(ActorId.of("e")).host()
          .filter(leader -> leader.node().equals(GUEST)).isPresent();
    };
  }

  private void guestDeparts(Data data) {
    ManualMember guest = joinedGuest();
    if (data == Data.ELECTION) {
      guest.driver().election("e").campaign();
      passUntil(() -> isStored(data), guest);
    }
    if (data == Data.LEFTOVERS) {
      guest.driver().leave();
      passUntil(() -> registry().state(GUEST) == NodeState.LEFT, guest);
    } else {
      passUntil(() -> registry().state(GUEST) == NodeState.FAILED);
    }
  }

  private ManualMember joinedGuest() {
    ManualMember guest = new ManualMember(GUEST.value(), store, SETTINGS, new SwitchedProbes());
    guest.driver().join();
    passUntil(() -> guest.driver().state() == NodeState.ACTIVE, guest);
    return guest;
  }

  private void replacePrimary(Duration clockAhead) {
    primary.driver().leave();
    passUntil(() -> primary.driver().state() == NodeState.LEFT);
    startPrimary(clockAhead);
  }

  /** Starts a primary under a new id, and lets it make its first scan. */
  private void startPrimary(Duration clockAhead) {
    primary = new ManualMember("n" + ++primaries, store, SETTINGS);
    primary.suspendFor(now.plus(clockAhead));
    primary.driver().join();
    pass(STEP.multipliedBy(2));
  }

  private void passUntil(BooleanSupplier condition, ManualMember... others) {
    for (int steps = 0; !condition.getAsBoolean(); steps++) {
      assertThat(steps).isLessThan(100);
      pass(STEP, others);
    }
  }

  private void pass(Duration time, ManualMember... others) {
    List<ManualMember> all = new ArrayList<>(List.of(others));
    all.add(primary);
    ManualMember.advanceInSteps(STEP, time, all.toArray(ManualMember[]::new));
    now = now.plus(time);
  }

  private List<Bytes> storedDepartures() {
    return store.snapshot().getRange(departures.range()).stream().map(entry -> entry.key()).toList();
  }

  private void overwriteTimes(Bytes value) {
    assertThat(storedDepartures()).isNotEmpty();
    StoreFixture.commit(store, transaction -> storedDepartures().forEach(key -> transaction.set(key, value)));
  }

  private Registry registry() {
    return new Registry(store.snapshot(), KEYS);
  }
}
