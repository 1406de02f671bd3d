package dev.rollcall.tools.conflicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Refusal;
import dev.rollcall.migration.WaitQueues;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.protocol.PrimaryResign;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.SteppedCluster;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests that each rule on the transactions of whole members fires, and that each exemption needs its premises. */
class MemberTransactionsTest {
  private static final ActorId LOCK = ActorId.of("lock");

  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final Keys keys = cluster.keys;
  private final ActorKeys elections = keys.elections().actors();

  /** Runs code of a process on a copy of the store, and returns the violations. */
  private List<String> violationsOf(TestProcess process, Consumer<Store> code) {
    List<String> found = new ArrayList<>();
    code.accept(new MemberTransactions(keys, why -> found.add("write: " + why), why -> found.add("read: " + why),
        why -> found.add("advice: " + why)).checked(new MemoryStore(cluster.contents(), () -> 0), process.id));
    return found;
  }

  private List<String> violationsOf(Consumer<Transaction> work) {
    return violationsOf(n1, store -> store.run(work));
  }

  private List<String> violationsWithGuard(Predicate<Attempt> guard) {
    PrimaryResign action =
        GuardedAction.withGuards(new PrimaryResign(), List.of(new Guard<>("test", Refusal.NOT_PRIMARY, guard)));
    return violationsOf(n1, store -> action.perform(n1.contextWith(store), n1.state, null));
  }

  private static void leaves(TestProcess process) {
    process.does(new NodeLeave());
    process.does(new NodeLeaveComplete());
  }

  @Test
  void each_kind_of_key_has_a_use_and_only_actions_write_the_specified_ones() {
    assertThat(KeyUse.undecided()).as("the kinds to list in KeyUse").isEmpty();
    for (Layer layer : Layer.values()) {
      assertThat(Kinds.all()).filteredOn(kind -> kind.isIn(layer)).allSatisfy(kind -> {
        Bytes key = keys.range(kind, layer).begin();
        boolean isReserved = KeyUse.SPECIFIED.includes(kind) || KeyUse.QUEUE.includes(kind);
        assertThat(violationsOf(transaction -> transaction.set(key, Bytes.EMPTY))).hasSize(isReserved ? 1 : 0);
      });
    }
    assertThat(List.of(Kinds.PRIMARY, Kinds.HEARTBEAT, Kinds.RECEIPT, Kinds.PLACEMENT))
        .allMatch(KeyUse.SPECIFIED::includes);
  }

  @Test
  void each_way_to_write_outside_an_action_is_reported_with_its_key_and_its_line() {
    Bytes lock = elections.placement(LOCK);
    List<Consumer<Transaction>> writes = List.of(any -> any.set(lock, Bytes.EMPTY), any -> any.clear(lock),
        any -> any.add(lock, 1), any -> any.setVersionstampedKey(lock, Bytes.EMPTY, Bytes.EMPTY),
        any -> any.clearRange(KeyRange.prefix(lock)));

    assertThat(writes).allSatisfy(write -> assertThat(violationsOf(write)).singleElement().asString()
        .startsWith("write: n1 ").contains("cluster/test/elections/actors/lock outside any action"));
    assertThat(violationsOf(any -> any.clearRange(KeyRange.ALL))).hasSize(1);
    assertThat(violationsOf(any -> any.addWriteConflict(lock))).isEmpty();
    assertThat(violationsOf(any -> Registry.writable(any, keys).withdraw(n2.id)))
        .singleElement().asString().containsPattern("heartbeats/n2 .* from withdraw \\(WritableRegistry.java:\\d+\\)");
  }

  @Test
  void an_action_may_write_but_not_in_a_second_transaction() {
    assertThat(violationsWithGuard(attempt -> true)).isEmpty();
    assertThat(
        violationsWithGuard(attempt -> attempt.context().store().call(other -> other.get(keys.primary())) != null))
        .singleElement().asString().startsWith("read: an action of n1 begins a second transaction");
  }

  @Test
  void an_action_may_not_read_advice_even_if_it_is_refused() {
    for (Layer layer : Layer.values()) {
      assertThat(Kinds.all()).filteredOn(kind -> kind.isIn(layer)).allSatisfy(kind -> {
        KeyRange range = keys.range(kind, layer);
        List<Consumer<ReadView>> reads = List.of(any -> any.get(range.begin()),
            any -> any.getAll(List.of(range.begin())), any -> any.getRange(range));
        boolean isAdvice = KeyUse.ADVICE.includes(kind) || KeyUse.QUEUE.includes(kind);
        assertThat(reads).allSatisfy(read -> assertThat(violationsOfRefusalAfter(read)).hasSize(isAdvice ? 1 : 0));
        assertThat(violationsOf(reads.get(0)::accept)).as("outside an action").isEmpty();
      });
    }
    assertThat(violationsOfRefusalAfter(any -> any.getRange(keys.all()))).hasSize(1);
    assertThat(violationsWithGuard(attempt -> attempt.registry().evicted(n2.id) == 0)).singleElement().asString()
        .startsWith("advice: an action reads cluster/test/evictions/n2.").contains("evicted (Registry.java:");
  }

  /** Returns the violations of an action whose only guard makes these reads, and then refuses the step. */
  private List<String> violationsOfRefusalAfter(Consumer<ReadView> reads) {
    return violationsOf(transaction -> GuardedAction
        .withGuards(new PrimaryResign(), List.of(new Guard<Attempt>("test", Refusal.NOT_PRIMARY, attempt -> {
          reads.accept(transaction.snapshot());
          return false;
        }))).apply(null, transaction));
  }

  @Test
  void a_receipt_may_be_deleted_only_with_a_conflict_on_the_absence_of_the_record() {
    Bytes record = keys.node(n2.id);
    Consumer<Transaction> delete = transaction -> transaction.clear(keys.receipt(n2.id));
    Consumer<Transaction> read = transaction -> transaction.get(record);
    Consumer<Transaction> assume = transaction -> transaction.addReadConflict(record);
    assertThat(violationsOf(read.andThen(delete))).as("the node is a member").hasSize(1);
    assertThat(violationsOf(assume.andThen(delete))).as("the record is not read").hasSize(1);

    leaves(n2);

    assertThat(violationsOf(read.andThen(delete))).isEmpty();
    assertThat(violationsOf(delete)).hasSize(1);
    assertThat(violationsOf(delete.andThen(any -> any.snapshot().get(record))))
        .anyMatch(why -> why.startsWith("write"));
    assertThat(violationsOf(read.andThen(any -> any.set(keys.receipt(n2.id), Bytes.EMPTY)))).hasSize(1);
    assertThat(violationsOf(read.andThen(any -> any.clearRange(keys.receipts())))).hasSize(1);
  }

  @Test
  void a_queue_entry_may_be_deleted_only_after_its_process_was_found_to_have_ended() {
    ActorHost waiter = new ActorHost(n2.id, n2.state.incarnation());
    cluster.store.run(transaction -> transaction.setVersionstampedKey(elections.waiters(LOCK).begin(),
        ActorKeys.encoded(waiter), Bytes.EMPTY));
    Bytes entry = cluster.contents().getRange(elections.waiters()).get(0).key();
    Consumer<Transaction> delete = transaction -> transaction.clear(entry);
    Consumer<Transaction> read = transaction -> transaction.get(keys.node(n2.id));
    assertThat(violationsOf(read.andThen(delete))).as("the process is Active").hasSize(1);

    leaves(n2);

    assertThat(violationsOf(delete)).hasSize(1);
    assertThat(violationsOf(read.andThen(delete))).isEmpty();
    assertThat(violationsOf(n1, store -> {
      NodeContext context = n1.contextWith(store).forElections();
      WaitQueues.removeEnded(context, elections.waiters());
      assertThat(store.<Bytes>call(transaction -> transaction.get(entry))).isNull();
    })).isEmpty();
  }

  @Test
  void a_snapshot_read_outside_an_action_needs_a_conflict_unless_its_key_is_advice() {
    Consumer<Transaction> write = transaction -> transaction.clear(keys.failures(n1.id));

    assertThat(violationsOf(write.andThen(any -> any.snapshot().get(keys.node(n2.id))))).singleElement().asString()
        .startsWith("read: n1 reads cluster/test/nodes/n2, but commits without a read conflict on it");
    assertThat(violationsOf(write.andThen(any -> any.snapshot().getRange(keys.actors().hosts())))).hasSize(1);
    assertThat(violationsOf(write.andThen(any -> any.snapshot().getRange(keys.all())))).hasSize(1);
    assertThat(violationsOf(write.andThen(any -> any.snapshot().getRange(keys.availabilities())))).isEmpty();
    assertThat(violationsOf(any -> any.snapshot().get(keys.node(n2.id)))).as("nothing is written").isEmpty();
  }

  @Test
  void reading_a_queue_excuses_only_the_reads_that_the_queue_makes() {
    assertThat(violationsOf(transaction -> {
      transaction.snapshot().getRange(elections.waiters(LOCK));
      transaction.snapshot().get(keys.node(n2.id));
      transaction.clear(keys.failures(n1.id));
    })).singleElement().asString().contains("reads cluster/test/nodes/n2");
  }

  @Test
  void a_heartbeat_may_ignore_a_damaged_primary_record() {
    cluster.store.run(transaction -> transaction.set(keys.primary(), Bytes.utf8("garbage")));

    assertThat(violationsOf(n2, store -> assertThat(new SendHeartbeat().perform(n2.contextWith(store), n2.state, null))
        .isInstanceOf(StepOutcome.Performed.class))).isEmpty();
  }

  @Test
  void a_commit_is_refused_if_the_condition_of_an_exemption_throws() {
    cluster.store.run(transaction -> transaction.set(keys.heartbeat(n2.id), Bytes.utf8("garbage")));

    assertThat(violationsOf(transaction -> {
      transaction.snapshot().get(keys.heartbeat(n2.id));
      transaction.clear(keys.failures(n1.id));
    })).singleElement().asString().contains("cannot be checked", "DamagedValueException");
  }
}
