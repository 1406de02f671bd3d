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
import dev.rollcall.runtime.dispatch.Dispatcher;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** However often damaged keys are met, and however many there are, the member tells little about them. */
class DamagedKeysTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Bytes GARBAGE = Bytes.of((byte) 99);

  private final Keys keys = new Keys("test");
  private final MemoryStore store = new MemoryStore();
  private final List<String> told = new ArrayList<>();
  private final List<String> logged = new ArrayList<>();
  private final List<Runnable> toTell = new ArrayList<>();
  private long nowNanos;
  private final NodeContext node = new NodeContext(NodeId.of("n1"), "n1:1", Tags.NONE, keys, store, () -> nowNanos,
      () -> Instant.EPOCH.plusNanos(nowNanos), peer -> true, CONFIG, UUID::randomUUID, Journal.OFF);
  private final MemberBasics basics =
      new MemberBasics(node, MemberSettings.of(CONFIG), MemberMetrics.NONE, () -> 0.5, () -> {},
          new Supervisor(failure -> {}),
          (Logger) Proxy.newProxyInstance(
              Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                logged.add(method.getName());
                return null;
              }));
  private final MembershipListener listener = new MembershipListener() {
    @Override
    public void damaged(String key, String problem) {
      told.add(key);
    }
  };
  private final Dispatcher.Threads threads = new Dispatcher.Threads(
      toTell::add, Optional.empty(), Runnable::run, Runnable::run, Runnable::run, Runnable::run, Runnable::run,
      Runnable::run, Runnable::run, Runnable::run);
  private final MemberContext context = new MemberContext(basics, node, Protocol.standard(),
      new Dispatcher(basics, listener, threads, node::reading, () -> {}), () -> {});
  private final DamagedKeys damaged = context.damage;

  private Bytes placement(int number) {
    return keys.actors().placement(ActorId.of("a" + number));
  }

  private void tell() {
    for (int i = 0; i < toTell.size(); i++) {
      toTell.get(i).run();
    }
    toTell.clear();
  }

  private void meets(int many) {
    for (int i = 0; i < many; i++) {
      damaged.found(Damage.of(placement(i), "garbage"));
    }
    tell();
  }

  private void pass(Duration time) {
    nowNanos += time.toNanos();
  }

  @Test
  void when_many_keys_are_damaged_then_each_is_told_once_and_logged_once_a_lease_up_to_a_limit() {
    int leases = 3;
    for (int i = 0; i <= 100 * leases; i++) {
      meets(2 * DamagedKeys.MOST);
      pass(CONFIG.leaseDuration().dividedBy(100));
    }
    assertThat(told).hasSize(DamagedKeys.MOST).doesNotHaveDuplicates().contains(Keys.describe(placement(0)));
    assertThat(logged).hasSize((leases + 1) * DamagedKeys.MOST).containsOnly("error");
    assertThat(damaged.complaints()).hasSize(DamagedKeys.MOST + 1);
    polls(1);
    assertThat(damaged.complaints()).as("a step may refuse what can be decoded").hasSize(DamagedKeys.MOST + 1);
    polls(3);
    assertThat(damaged.complaints()).as("all of them can be read").isEmpty();
  }

  @Test
  void when_an_entry_of_an_election_is_repaired_then_nothing_is_left_to_complain_of() {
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
  void when_as_many_keys_are_damaged_as_are_remembered_then_there_are_no_more() {
    StoreFixture.commit(store, transaction -> {
      for (int i = 0; i < DamagedKeys.MOST; i++) {
        transaction.set(placement(i), GARBAGE);
      }
    });
    meets(DamagedKeys.MOST);
    polls(1);
    assertThat(damaged.complaints()).hasSize(DamagedKeys.MOST);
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
  void when_a_key_is_repaired_then_it_is_forgotten_and_told_again_if_it_is_damaged_again() {
    StoreFixture.commit(store, transaction -> transaction.set(placement(0), GARBAGE));
    pass(CONFIG.leaseDuration());
    meets(2);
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
    meets(1);
    assertThat(told).hasSize(3);
  }
}
