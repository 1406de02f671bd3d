package dev.rollcall.protocol.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the change log brings any earlier view up to date, and that gaps are detected. */
class ChangeLogTest {
  private static final Keys KEYS = new Keys("orders");
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, () -> 0);

  private void write(BiConsumer<Transaction, WritableRegistry> work) {
    StoreFixture.commit(store, transaction -> work.accept(transaction, Registry.writable(transaction, KEYS)));
  }

  private void joins(NodeId node, long incarnation) {
    write((transaction, registry) -> {
      registry.putRecord(node, new NodeRecord(NodeState.ACTIVE, incarnation, node + ":1", Optional.empty(), Tags.NONE));
      registry.installView();
    });
  }

  private void leaves(NodeId node) {
    write((transaction, registry) -> {
      registry.putRecord(node, null);
      registry.installView();
    });
  }

  private Registry registry() {
    return new Registry(store.snapshot(), KEYS, damage -> {});
  }

  @Test
  void the_change_log_records_every_node_that_joins_or_leaves_or_fails_along_with_its_incarnation() {
    Tags tags = Tags.of(java.util.Map.of("rack", "r7"));
    write((transaction, registry) -> {
      registry.putRecord(A, new NodeRecord(NodeState.JOINING, 2, "a:1", Optional.empty(),
          new SharedSettings(1, 0.01).in(tags)));
      registry.putRecord(A, registry.existingRecord(A).to(NodeState.ACTIVE));
      registry.installView();
    });
    joins(B, 3);
    write((transaction, registry) -> registry.fail(A));
    write((transaction, registry) -> {
      registry.putRecord(B, registry.existingRecord(B).to(NodeState.LEAVING));
      registry.fail(B);
    });
    assertThat(registry().changesSince(0)).containsExactly(
        new MembershipChange(1, A, Kind.JOINED, 2, "a:1", tags),
        new MembershipChange(2, B, Kind.JOINED, 3, "b:1", Tags.NONE),
        new MembershipChange(3, A, Kind.FAILED, 2),
        new MembershipChange(4, B, Kind.LEFT, 3));
    assertThat(registry().changesSince(3)).hasSize(1);
    assertThat(registry().changesSince(4)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  @Tag("slow")
  void applying_the_log_to_any_earlier_view_yields_the_current_view(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<MembershipView> views = new ArrayList<>();
    for (int i = 2; i < 100; i++) {
      NodeId node = NodeId.of("n" + random.nextInt(7));
      if (registry().record(node) == null) {
        joins(node, i);
      } else {
        leaves(node);
      }
      views.add(registry().view());
      for (MembershipView earlier : views) {
        MembershipView now = registry().viewSince(earlier);
        assertThat(now).as("seed %d", seed).isEqualTo(registry().view());
        assertThat(now.members()).allMatch(
            member -> now.incarnation(member) == registry().existingRecord(member).incarnation());
      }
    }
  }

  @Test
  void a_view_update_reads_all_node_records_if_the_change_log_has_a_gap() {
    joins(A, 2);
    MembershipView first = registry().view();
    write((transaction, registry) -> {
      registry.putRecord(B, new NodeRecord(NodeState.ACTIVE, 3, "", Optional.empty(), Tags.NONE));
      ChangeLogGap.installView(transaction, KEYS);
    });
    leaves(A);
    assertThat(registry().changesSince(1)).isEmpty();
    assertThat(registry().viewSince(first)).isEqualTo(new MembershipView(3, List.of(B)));
  }

  @Test
  void a_damaged_log_entry_is_reported_and_treated_as_missing() {
    joins(A, 2);
    MembershipView first = registry().view();
    joins(B, 3);
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.change(2), Bytes.of((byte) 9)));
    List<Bytes> damaged = new ArrayList<>();
    Registry poll = new Registry(store.snapshot(), KEYS, damage -> damaged.add(damage.key()));
    assertThat(poll.viewSince(first)).isEqualTo(new MembershipView(2, List.of(A, B)));
    assertThat(damaged).containsExactly(KEYS.change(2));
    write((transaction, step) -> assertThat(step.viewSince(first).size()).isEqualTo(2));
  }

  @Test
  void the_change_log_retains_only_the_most_recent_membership_changes() {
    joins(A, 2);
    MembershipView first = registry().view();
    for (int i = 0; i < ChangeLog.MAX_ENTRIES; i++) {
      if (i % 2 == 0) {
        joins(B, 3 + i);
      } else {
        leaves(B);
      }
      if (i == ChangeLog.MAX_ENTRIES - 2) {
        assertThat(registry().changesSince(1)).hasSize(ChangeLog.MAX_ENTRIES - 1);
      }
    }
    assertThat(store.snapshot().getRange(KEYS.changes())).hasSize(ChangeLog.MAX_ENTRIES);
    assertThat(registry().changesSince(1)).hasSize(ChangeLog.MAX_ENTRIES);
    assertThat(registry().changesSince(0)).isEmpty();
    assertThat(registry().viewSince(first)).isEqualTo(registry().view());
    StoreFixture.commit(store, transaction -> {
      ChangeLogGap.installView(transaction, KEYS);
      ChangeLogGap.installView(transaction, KEYS);
    });
    joins(B, 5_000);
    assertThat(store.snapshot().getRange(KEYS.changes())).as("none is left behind").hasSize(ChangeLog.MAX_ENTRIES - 2);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void a_change_with_a_nonconsecutive_view_number_is_rejected(long number) {
    MembershipView first = new MembershipView(1, List.of(A));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> first.after(List.of(new MembershipChange(number, B, Kind.JOINED, 3))))
        .withMessageContaining("does not follow view 1");
  }
}
