package dev.rollcall.tools.simulate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.DelayedStore.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a link with a 100 ms round trip: the read version arrives at 100 ms, reads at 200, and the commit at 300. */
class FaultyStoreTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes OTHER = Bytes.utf8("other");
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final List<FaultyStore.Change> confirmed = new ArrayList<>();
  private final Fleet fleet = new Fleet(Fleet.newStore(), MembershipConfig.DEFAULT,
      MemberSettings.of(MembershipConfig.DEFAULT), Fleet.Listener.SILENT, 1);
  private final FleetMember member = fleet.add();
  private final FaultyStore store = new FaultyStore(fleet, member, new SplittableRandom(1));
  private final List<String> results = new ArrayList<>();

  @BeforeEach
  void connect() {
    fleet.afterEachCommit((by, change) -> confirmed.add(change));
    member.latency(new Latency(Duration.ofMillis(100), Duration.ZERO));
  }

  private void at(long millis, Runnable action) {
    fleet.time().at(Duration.ofMillis(millis).toNanos(), action);
  }

  private void write(Supplier<Transaction> begin) {
    String result;
    try (Transaction transaction = begin.get()) {
      transaction.snapshot().prefetch(reads -> List.of(KEY, OTHER).forEach(reads::key));
      transaction.get(KEY);
      transaction.get(OTHER);
      transaction.set(KEY, KEY);
      result = transaction.tryCommit().getClass().getSimpleName();
    } catch (StoreUnavailableException e) {
      result = "Unavailable";
    }
    results.add(result + " at " + fleet.time().now().toMillis());
  }

  private List<String> run() {
    at(0, () -> write(() -> store.begin(TIMEOUT)));
    fleet.time().pass(Duration.ofSeconds(10));
    return results;
  }

  private Bytes stored() {
    return fleet.store().snapshot().get(KEY);
  }

  @Test
  void slow_read_version_requests_delay_all_transactions_except_those_that_use_a_cached_read_version() {
    at(500, () -> member.storeFaults().delayReadVersions(Duration.ofSeconds(1)));
    at(1000, () -> write(() -> store.beginSpeculative(TIMEOUT).orElseThrow()));
    at(2000, () -> write(store::begin));
    assertThat(run()).containsExactly("Committed at 300", "Committed at 1200", "Committed at 3300");
  }

  @Test
  void a_process_that_is_killed_during_a_read_commits_nothing() {
    at(150, store::end);
    assertThat(run()).containsExactly("Unavailable at 200");
    assertThat(stored()).isNull();
    assertThat(store.beginSpeculative(TIMEOUT)).isEmpty();
  }

  @Test
  void a_commit_sent_just_before_the_link_is_cut_is_applied_with_an_unknown_outcome() {
    at(210, member::cut);
    assertThat(run()).containsExactly("Unknown at 300");
    assertThat(stored()).isEqualTo(KEY);
    assertThat(confirmed).isEmpty();
  }

  @Test
  void a_paused_process_gets_its_reply_when_it_resumes() {
    member.start();
    at(260, member::pause);
    at(1000, member::resume);
    at(1000, store::resume);
    assertThat(run()).containsExactly("Committed at 1000");
  }

  @Test
  void a_delayed_commit_with_an_unknown_outcome_is_applied_before_the_next_transaction_begins() {
    member.storeFaults().set(InjectedFault.UNKNOWN_COMMITTED_LATER, 1);
    at(201, () -> results.add("stored " + stored()));
    at(202, () -> store.beginSpeculative(TIMEOUT).orElseThrow().close());
    at(202, () -> results.add("stored " + stored()));
    assertThat(run()).containsExactly("Unknown at 200", "stored null", "stored key");
  }

  @Test
  void the_store_snapshots_taken_around_a_commit_differ_only_by_the_writes_of_that_commit() {
    Bytes third = Bytes.utf8("third");
    at(240, () -> fleet.store().run(transaction -> transaction.set(third, KEY)));
    at(260, () -> fleet.store().run(transaction -> transaction.set(third, OTHER)));
    run();
    assertThat(confirmed.get(0).before().getAll(List.of(KEY, third))).containsExactly(null, KEY);
    assertThat(confirmed.get(0).after().getAll(List.of(KEY, third))).containsExactly(KEY, KEY);
  }

  @Test
  void a_delayed_store_call_outside_a_scheduled_task_is_rejected() {
    assertThatIllegalStateException().isThrownBy(store::begin).withMessageContaining("only a scheduled task may sleep");
  }

  @Test
  void a_read_of_an_unreadable_key_fails_at_once() {
    member.storeFaults().makeUnreadable(List.of(KeyRange.single(KEY)), true);
    member.storeFaults().makeUnreadable(List.of(KeyRange.single(OTHER)), false);
    assertThat(run()).containsExactly("Unavailable at 100");
  }

  @Test
  void a_read_that_hangs_fails_at_the_timeout() {
    member.storeFaults().makeUnreadable(List.of(KeyRange.single(KEY)), true);
    assertThat(run()).containsExactly("Unavailable at 3000");
  }

  @Test
  void a_read_that_hangs_succeeds_once_its_key_is_readable() {
    member.storeFaults().makeUnreadable(List.of(KeyRange.single(KEY)), true);
    at(500, member.storeFaults()::heal);
    assertThat(run()).containsExactly("Committed at 1300");
  }
}
