package dev.rollcall.runtime.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.ChangeLogGap;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.OtherNodes;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a listener receives each membership change once and in order, however many occur between two polls. */
class ViewEventsTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration SOON = Duration.ofMillis(1);
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 =
      new ManualMember("n1", link, ManualMember.SETTINGS.withRefreshInterval(Duration.ofDays(1)));

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void a_member_delivers_random_membership_changes_in_order(long seed) {
    String repeat = Seeds.announce("ViewEventsTest", seed);
    ManualMember.join(n1);
    n1.listener().clear();
    OtherNodes others = new OtherNodes(store, KEYS, seed);
    for (int round = 0; round < 50; round++) {
      others.changeSome(20);
      n1.advance(SOON);
      assertThat(n1.listener().changes()).as(repeat).isEqualTo(others.changes());
    }
    List<String> named = others.changes().stream()
        .map(change -> change.kind().name().toLowerCase(java.util.Locale.ROOT) + " " + change.node()).toList();
    assertThat(n1.listener().events()).as(repeat).filteredOn(event -> !event.startsWith("viewChanged"))
        .isEqualTo(named);
    assertThat(n1.driver().process().view()).isEqualTo(new Registry(store.snapshot(), KEYS).view());
  }

  @Test
  void a_member_delivers_missed_view_changes_before_a_change_that_it_made_itself() {
    link.watches(watch -> new CompletableFuture<>());
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    OtherNodes others = new OtherNodes(store, KEYS, 1);
    IntStream.range(0, 3).forEach(i -> others.change(NodeId.of("m1")));
    n1.advance(POLL);
    assertThat(n1.listener().events()).as("no watch fires").endsWith("joined n1");
    n1.listener().clear();
    n1.advance(ManualMember.CONFIG.failureTimeout().plus(POLL));
    assertThat(n1.listener().changes()).extracting(MembershipChange::viewNumber).containsExactly(2L, 3L, 4L, 5L, 6L);
    assertThat(n1.listener().changes().subList(1, 4)).isEqualTo(others.changes());
    assertThat(n1.listener().events()).endsWith("viewChanged [m1, n1]", "failed n2");
  }

  @Test
  void each_of_several_consecutive_views_is_delivered_with_its_own_members() {
    List<String> events = new ArrayList<>();
    MembershipListener listener = new MembershipListener() {
      @Override
      public void viewChanged(MembershipView before, MembershipView after) {
        events.add(before.number() + " to " + after.number() + " " + after.members());
      }

      @Override
      public void joined(NodeId node, MembershipView view) {
        events.add(node + " in " + view.number() + " " + view.members());
      }
    };
    ManualMember.join(n1);
    n1.listener().forwardTo(listener);
    OtherNodes others = new OtherNodes(store, KEYS, 1);
    others.change(NodeId.of("m1"));
    others.change(NodeId.of("m2"));
    n1.advance(SOON);
    assertThat(events).containsExactly("1 to 2 [m1, n1]", "m1 in 2 [m1, n1]", "2 to 3 [m1, m2, n1]",
        "m2 in 3 [m1, m2, n1]");
  }

  @Test
  void membership_changes_that_the_log_lacks_are_derived_by_comparing_views() {
    ManualMember.join(n1);
    n1.listener().clear();
    OtherNodes others = new OtherNodes(store, KEYS, 1);
    others.change(NodeId.of("m1"));
    StoreFixture.commit(store, transaction -> {
      Registry.writable(transaction, KEYS)
          .putRecord(NodeId.of("m2"), new NodeRecord(NodeState.ACTIVE, 70, "m2:1", Optional.empty(), Tags.NONE));
      ChangeLogGap.installView(transaction, KEYS);
    });
    others.change(NodeId.of("m3"));
    n1.advance(SOON);
    assertThat(n1.listener().events()).containsExactly(
        "viewChanged [m1, n1]", "joined m1", "viewChanged [m1, m2, m3, n1]", "joined m2", "joined m3");
    assertThat(n1.listener().changes()).contains(
        new MembershipChange(4, NodeId.of("m2"), Kind.JOINED, 70, "m2:1", Tags.NONE));
  }

  @Test
  void a_damaged_change_log_entry_is_reported_and_the_change_is_derived_by_comparing_views() {
    ManualMember.join(n1);
    n1.listener().clear();
    new OtherNodes(store, KEYS, 1).change(NodeId.of("m1"));
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.change(2), Bytes.of((byte) 9)));
    n1.advance(SOON);
    assertThat(n1.listener().events())
        .containsExactly("damaged cluster/test/changes/2", "viewChanged [m1, n1]", "joined m1");
  }

  @Test
  void no_change_is_dropped_from_a_burst_of_a_thousand_membership_changes() {
    ManualMember.join(n1);
    n1.listener().clear();
    OtherNodes others = new OtherNodes(store, KEYS, 1);
    IntStream.range(0, 1_000).forEach(i -> others.change(NodeId.of("m" + i % 10)));
    n1.advance(SOON);
    assertThat(n1.listener().changes()).isEqualTo(others.changes());
  }
}
