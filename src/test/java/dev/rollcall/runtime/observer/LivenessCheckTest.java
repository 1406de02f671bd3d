package dev.rollcall.runtime.observer;

import static dev.rollcall.runtime.observer.Router.KEYS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.ChangeLogGap;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how an observer notices that no member is alive, in virtual time. A member dies when it no longer runs. */
class LivenessCheckTest {
  /** The default lease, and a failure timeout that keeps dead members in the view. */
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT.withFailureTimeout(Duration.ofHours(1));
  private static final Duration STEP = Duration.ofMillis(250);
  private static final String ALL = "all heartbeats";

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store, CONFIG);
  private final ManualMember n2 = new ManualMember("n2", store, CONFIG);
  private final ManualMember n3 = new ManualMember("n3", store, CONFIG);
  private final List<String> heartbeatReads = new ArrayList<>();
  private Consumer<String> onHeartbeatRead = heartbeatReads::add;
  private final HookedLink link = new HookedLink(new HeartbeatReads(store));
  private long nowNanos;
  private final ObserverDriver observer = new ObserverDriver(link, KEYS, MembershipListener.SILENT, () -> nowNanos,
      () -> Instant.EPOCH, () -> 0.5, () -> {}, new Supervisor(failure -> {}));

  private final class HeartbeatReads extends ForwardingStore {
    HeartbeatReads(Store store) {
      super(store);
    }

    @Override
    protected Transaction wrap(Transaction transaction) {
      return new ForwardingTransaction(transaction) {
        @Override
        protected Bytes get(ReadView view, Bytes key) {
          Stream.of("n1", "n2", "n3").filter(node -> key.equals(KEYS.heartbeat(NodeId.of(node))))
              .forEach(onHeartbeatRead);
          return view.get(key);
        }

        @Override
        protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
          if (range.equals(KEYS.heartbeats())) {
            onHeartbeatRead.accept(ALL);
          }
          return view.getRange(range, limit, reverse);
        }
      };
    }
  }

  /** Runs the observer and the given members, and returns whether the observer was current all the time. */
  private boolean staysCurrent(int seconds, ManualMember... alive) {
    boolean wasCurrent = true;
    for (long step = 0; step < Duration.ofSeconds(seconds).dividedBy(STEP); step++) {
      ManualMember.advance(STEP, alive);
      nowNanos += STEP.toNanos();
      observer.run();
      wasCurrent &= observer.isCurrent();
    }
    return wasCurrent;
  }

  private void assertNobodyIsAliveAfter(int seconds) {
    assertThat(staysCurrent(seconds)).isFalse();
    assertThat(observer.isCurrent()).isFalse();
    assertThat(observer.complaint().map(Complaint::code)).contains(Code.NO_LIVE_MEMBER);
  }

  private void letTheLastMembersDie() {
    ManualMember.join(n1, n2);
    assertThat(staysCurrent(30, n1, n2)).isTrue();
    assertThat(staysCurrent(20)).isTrue();
    assertNobodyIsAliveAfter(20);
  }

  @Test
  void an_observer_is_not_current_two_leases_after_the_last_members_have_died() {
    letTheLastMembersDie();

    assertThat(observer.known().members()).hasSize(2);
  }

  @Test
  void an_observer_that_opens_after_the_last_member_has_died_notices_it_too() {
    ManualMember.join(n1);

    assertThat(staysCurrent(20)).isTrue();
    assertNobodyIsAliveAfter(20);
  }

  @Test
  void a_heartbeat_of_any_member_ends_the_issue() {
    letTheLastMembersDie();

    staysCurrent(10, n2);

    assertThat(observer.complaint()).isEmpty();
    assertThat(observer.isCurrent()).isTrue();
  }

  @Test
  void the_removal_of_one_dead_member_does_not_end_the_issue_but_an_empty_view_does() {
    letTheLastMembersDie();

    remove("n1");
    assertNobodyIsAliveAfter(1);
    remove("n2");

    assertThat(staysCurrent(60)).isTrue();
  }

  private void remove(String node) {
    StoreFixture.commit(store, transaction -> {
      Registry.writable(transaction, KEYS).putRecord(NodeId.of(node), null);
      ChangeLogGap.installView(transaction, KEYS);
    });
  }

  @Test
  void live_members_without_a_primary_are_current() {
    ManualMember.join(n1, n2);

    for (int round = 0; round < 30; round++) {
      ManualMember.advance(Duration.ofSeconds(4), n1, n2);
      StoreFixture.commit(store, transaction -> transaction.clear(KEYS.primary()));
      assertThat(staysCurrent(4)).isTrue();
      assertThat(observer.known().primary().info()).isEmpty();
    }
  }

  @Test
  void the_longest_lease_in_the_records_of_the_view_counts() {
    ManualMember slow =
        new ManualMember("n4", store, MembershipConfig.builder().leaseDuration(Duration.ofSeconds(60)).build());
    ManualMember.join(slow);
    StoreFixture.commit(store, transaction -> {
      Registry.writable(transaction, KEYS).putRecord(NodeId.of("n1"),
          new NodeRecord(NodeState.ACTIVE, 99, "n1:1", Optional.of(Duration.ofSeconds(10)), Tags.NONE));
      ChangeLogGap.installView(transaction, KEYS);
    });

    assertThat(staysCurrent(120)).isTrue();
    assertNobodyIsAliveAfter(20);
  }

  @Test
  void the_time_begins_again_after_a_failed_read() {
    letTheLastMembersDie();
    link.cut();
    staysCurrent(10);
    assertThat(observer.complaint().map(Complaint::code)).contains(Code.STORE_UNREACHABLE);

    link.heal();
    observer.read();

    assertThat(staysCurrent(20)).isTrue();
    assertNobodyIsAliveAfter(20);
  }

  @Test
  void the_time_begins_again_after_a_failed_lookup() {
    letTheLastMembersDie();

    observer.lookupFailed("injected");
    observer.read();

    assertThat(staysCurrent(20)).isTrue();
    assertNobodyIsAliveAfter(20);
  }

  @Test
  void an_idle_observer_reads_one_heartbeat_for_each_poll() {
    ManualMember.join(n1, n2, n3);
    observer.read();
    AtomicInteger polls = new AtomicInteger();
    link.onBegin(polls::incrementAndGet);

    assertThat(staysCurrent(60, n1, n2, n3)).isTrue();

    assertThat(polls).hasValue(6);
    assertThat(heartbeatReads).hasSize(6).containsOnly("n1");
  }

  @Test
  void an_observer_reads_the_other_heartbeats_only_until_it_has_found_a_live_member() {
    ManualMember.join(n1, n2, n3);
    staysCurrent(1, n1, n2, n3);

    assertThat(staysCurrent(90, n3)).isTrue();

    assertThat(heartbeatReads).filteredOn(ALL::equals).hasSize(2);
    assertThat(heartbeatReads).endsWith("n3", "n3", "n3");
  }

  @Test
  void polls_that_changes_trigger_read_no_heartbeat() {
    ManualMember.join(n1);
    staysCurrent(1, n1);
    heartbeatReads.clear();

    ManualMember.join(n1, n2, n3);
    staysCurrent(1, n1, n2, n3);

    assertThat(observer.known().members()).hasSize(3);
    assertThat(heartbeatReads).isEmpty();
  }

  @Test
  void an_observer_follows_the_view_while_heartbeats_are_unreadable() {
    ManualMember.join(n1);
    onHeartbeatRead = _ -> {
      throw new StoreUnavailableException("injected");
    };

    assertThat(staysCurrent(15, n1)).isFalse();
    ManualMember.join(n1, n2);
    staysCurrent(1, n1, n2);

    assertThat(observer.known().members()).hasSize(2);
  }

  @Test
  void a_damaged_heartbeat_does_not_hide_a_live_member() {
    ManualMember.join(n1, n2);
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.heartbeat(NodeId.of("n1")), Bytes.of((byte) 9)));

    assertThat(staysCurrent(60, n2)).isTrue();
  }
}
