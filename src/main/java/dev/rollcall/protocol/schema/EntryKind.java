package dev.rollcall.protocol.schema;

import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A kind of membership key with typed access. A key consists of a fixed number of nodes, possibly none; a method
 * given another number throws {@link IllegalArgumentException}. Reads fail as those of {@link Registry} do. Immutable.
 *
 * @param <V> the type of the values
 */
public final class EntryKind<V> extends KeyKind {
  /** Whether the journal records the writes. A variable of the specification must be journaled. */
  enum Journaling {
    JOURNALED, NOT_JOURNALED
  }

  private final Codec<V> codec;
  private final Journaling journaling;

  EntryKind(
      int index, String label, String name, List<Part> parts, Codec<V> codec, Journaling journaling, Repair repair) {
    super(index, label, name, parts, Set.of(Layer.MEMBERSHIP), codec.decoder(), repair);
    this.codec = codec;
    this.journaling = journaling;
  }

  public boolean isJournaled() {
    return journaling == Journaling.JOURNALED;
  }

  public Optional<V> get(Registry registry, NodeId... nodes) {
    Bytes key = registry.keys().key(this, nodes);
    return Optional.ofNullable(registry.read(key)).map(value -> decode(key, value));
  }

  public void put(WritableRegistry registry, V value, NodeId... nodes) {
    registry.write(new Change.OfEntry<>(this, List.of(nodes), Optional.of(value)));
  }

  public void clear(WritableRegistry registry, NodeId... nodes) {
    registry.write(new Change.OfEntry<>(this, List.of(nodes), Optional.<V>empty()));
  }

  /** Reads all values of a kind whose key is one node. */
  public Map<NodeId, V> byNode(Registry registry) {
    Map<NodeId, V> values = new LinkedHashMap<>();
    KeyRange range = registry.keys().range(this);
    registry.readEach(range,
        entry -> values.put(registry.keys().nodeIn(range, entry.key()), decode(entry.key(), entry.value())));
    return values;
  }

  /** Reads all entries, and returns the changes that recreate them. */
  public List<Change> snapshot(Registry registry) {
    List<Change> changes = new ArrayList<>();
    registry.readEach(registry.keys().range(this), entry -> {
      StoredKey key = StoredKey.of(registry.keys(), entry.key())
          .orElseThrow(() -> Damage.of(entry.key(), "is not a valid key under " + name()));
      changes.add(change(entry.key(), key.nodes(), Optional.of(entry.value())));
    });
    return changes;
  }

  /**
   * Decodes a change of an entry.
   *
   * @param source the key to report if the value is damaged
   * @param value the stored bytes; empty if the entry was cleared
   */
  public Change change(Bytes source, List<NodeId> nodes, Optional<Bytes> value) {
    Optional<V> decoded = value.map(bytes -> decode(source, bytes));
    return new Change.OfEntry<>(this, nodes, decoded);
  }

  Bytes encode(V value) {
    return codec.encoder().apply(value);
  }

  private V decode(Bytes key, Bytes value) {
    return codec.decoder().decode(key, value);
  }
}
