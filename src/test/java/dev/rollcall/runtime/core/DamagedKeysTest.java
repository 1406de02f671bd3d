package dev.rollcall.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.Tags;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.runtime.dispatch.Dispatcher;
import dev.rollcall.runtime.dispatch.MemberExecutors;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that callbacks, log lines and health issues for damaged keys are deduplicated and bounded. */
class DamagedKeysTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Bytes GARBAGE = Bytes.of((byte) 99);

  private final Keys keys = new Keys("test");
  private final MemoryStore store = new MemoryStore();
  private final List<String> reported = new ArrayList<>();
  private final RecordingLogger log = new RecordingLogger();
  private final List<Runnable> callbacks = new ArrayList<>();
  private long nowNanos;
  private final NodeContext node = new NodeContext(NodeId.of("n1"), "n1:1", Tags.NONE, keys, store, () -> nowNanos,
      () -> Instant.EPOCH.plusNanos(nowNanos), peer -> true, CONFIG, UUID::randomUUID, Journal.OFF);
  private final MemberBasics basics =
      new MemberBasics(node, MemberSettings.of(CONFIG), MemberMetrics.NONE, () -> 0.5, () -> {},
          new Supervisor(failure -> {}), log);
  private final MembershipListener listener = new MembershipListener() {
    @Override
    public void damaged(String key, String problem) {
      reported.add(key);
    }
  };
  private final MemberExecutors threads = MemberExecutors.inline().withCallbackExecutor(callbacks::add);
  private final MemberContext context = new MemberContext(basics, node, Protocol.standard(),
      new Dispatcher(basics, listener, threads, false, node::reading), () -> {});
  private final DamagedKeys damaged = context.damage;

  private Bytes placement(int number) {
    return keys.actors().placement(ActorId.of("a" + number));
  }

  private void runCallbacks() {
    for (int i = 0; i < callbacks.size(); i++) {
      callbacks.get(i).run();
    }
    callbacks.clear();
  }

  private void findDamagedKeys(int count) {
    for (int i = 0; i < count; i++) {
      damaged.found(Damage.of(placement(i), "garbage"));
    }
    runCallbacks();
  }

  private void pass(Duration time) {
    nowNanos += time.toNanos();
  }

  @Test
  void each_damaged_key_up_to_the_tracking_limit_is_reported_once_and_is_logged_once_per_lease() {
    int leases = 3;
    for (int i = 0; i <= 100 * leases; i++) {
      findDamagedKeys(2 * DamagedKeys.MAX_KEYS);
      pass(CONFIG.leaseDuration().dividedBy(100));
    }
    assertThat(reported).hasSize(DamagedKeys.MAX_KEYS).doesNotHaveDuplicates().contains(Keys.describe(placement(0)));
    assertThat(log.lines()).hasSize((leases + 1) * DamagedKeys.MAX_KEYS).allMatch(line -> line.startsWith("ERROR "));
    assertThat(damaged.complaints()).hasSize(DamagedKeys.MAX_KEYS + 1);
    polls(1);
    assertThat(damaged.complaints()).as("a step may refuse what can be decoded").hasSize(DamagedKeys.MAX_KEYS + 1);
    polls(3);
    assertThat(damaged.complaints()).as("all of them can be read").isEmpty();
  }

  @Test
  void repairing_a_damaged_election_key_clears_its_health_issue() {
    ActorKeys elections = keys.elections().actors();
    for (Bytes key : List.of(elections.vacancies(3), elections.placement(ActorId.of("reports")))) {
      StoreFixture.commit(store, transaction -> transaction.set(key, GARBAGE));
      damaged.found(Damage.of(key, "garbage"));
      polls(5);
      assertThat(damaged.complaints()).hasSize(1);
      StoreFixture.commit(store, transaction -> transaction.clear(key));
      polls(5);
      assertThat(damaged.complaints()).isEmpty();
    }
  }

  @Test
  void health_reports_no_overflow_if_the_number_of_damaged_keys_equals_the_tracking_limit() {
    StoreFixture.commit(store, transaction -> {
      for (int i = 0; i < DamagedKeys.MAX_KEYS; i++) {
        transaction.set(placement(i), GARBAGE);
      }
    });
    findDamagedKeys(DamagedKeys.MAX_KEYS);
    polls(1);
    assertThat(damaged.complaints()).hasSize(DamagedKeys.MAX_KEYS);
    assertThat(damaged.run()).as("until it reads them again")
        .isEqualTo(context.settings.pollInterval().toNanos());
  }

  private void polls(int count) {
    for (int i = 0; i < count; i++) {
      damaged.run();
      pass(context.settings.pollInterval());
      damaged.run();
    }
  }

  @Test
  void a_repaired_key_is_reported_again_if_it_is_damaged_again() {
    StoreFixture.commit(store, transaction -> transaction.set(placement(0), GARBAGE));
    pass(CONFIG.leaseDuration());
    findDamagedKeys(2);
    polls(2);
    assertThat(damaged.complaints()).as("a step may refuse what can be decoded").hasSize(2);
    polls(1);
    assertThat(damaged.complaints()).singleElement().extracting(Complaint::text).asString()
        .contains(Keys.describe(placement(0)));
    StoreFixture.commit(store, transaction -> transaction.clear(placement(0)));
    pass(context.settings.pollInterval());
    damaged.run();
    assertThat(damaged.complaints()).isEmpty();
    assertThat(damaged.run()).isEqualTo(Deadline.NEVER);
    findDamagedKeys(1);
    assertThat(reported).hasSize(3);
  }
}
