package dev.rollcall.protocol.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.EntryKind.Journaling;
import dev.rollcall.protocol.schema.KeyKind.Part;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EntryKindTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final Keys KEYS = new Keys("orders");
  private static final EntryKind<Flag> LINK = new EntryKind<>(
      0, "link", "links", List.of(Part.NODE, Part.NODE), Codec.FLAG, Journaling.JOURNALED, Repair.REMOVE);

  private final Transaction transaction = new MemoryStore().begin();
  private final WritableRegistry registry = Registry.writable(transaction, KEYS);

  @AfterEach
  void close() {
    transaction.close();
  }

  @Test
  void an_entry_is_present_from_its_put_until_its_clear() {
    LINK.put(registry, Flag.SET, A, B);
    assertThat(LINK.get(registry, A, B)).contains(Flag.SET);
    assertThat(LINK.get(registry, B, A)).isEmpty();
    assertThat(transaction.get(KeyTuple.of("cluster", "orders", "links", "a", "b"))).isEqualTo(Bytes.EMPTY);
    LINK.clear(registry, A, B);
    assertThat(LINK.get(registry, A, B)).isEmpty();
  }

  @Test
  void only_the_writes_of_a_journaled_kind_are_recorded() {
    LINK.put(registry, Flag.SET, A, B);
    Kinds.EVICTION.put(registry, 7L, A);
    LINK.clear(registry, B, A);
    assertThat(registry.changes()).containsExactly(new Change.OfEntry<>(LINK, List.of(A, B), Optional.of(Flag.SET)),
        new Change.OfEntry<>(LINK, List.of(B, A), Optional.empty()));
  }

  @Test
  void a_snapshot_has_a_change_for_each_entry_of_its_kind() {
    Kinds.EVICTION.put(registry, 8L, B);
    Kinds.EVICTION.put(registry, 7L, A);
    Kinds.INCARNATION.put(registry, 9L);
    assertThat(Kinds.EVICTION.snapshot(registry)).containsExactly(
        new Change.OfEntry<>(Kinds.EVICTION, List.of(A), Optional.of(7L)),
        new Change.OfEntry<>(Kinds.EVICTION, List.of(B), Optional.of(8L)));
    assertThat(Kinds.INCARNATION.snapshot(registry))
        .containsExactly(new Change.OfEntry<>(Kinds.INCARNATION, List.of(), Optional.of(9L)));
  }

  @Test
  void a_key_with_the_wrong_number_of_nodes_is_rejected() {
    String message = "a key under links consists of [NODE, NODE], not of [a]";
    assertThatThrownBy(() -> LINK.put(registry, Flag.SET, A)).hasMessage(message);
    assertThatThrownBy(() -> LINK.get(registry, A)).hasMessage(message);
  }

  @Test
  void a_kind_of_entry_shares_its_name_with_no_other_kind() {
    assertThat(Kinds.all()).filteredOn(EntryKind.class::isInstance).isNotEmpty()
        .allSatisfy(kind -> assertThat(Kinds.named(kind.name())).containsExactly(kind));
  }
}
