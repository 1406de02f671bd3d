package dev.rollcall.protocol.schema;

import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The stored times at which a primary first found the data of departed processes, in milliseconds since 1970. A key
 * identifies one departure, so a node that returns and departs again has another key. Immutable.
 */
public final class Departures {
  private static final int VERSION = 1;

  private final Keys keys;
  private final KeyRange range;

  /** @param layer membership for the data of nodes, or elections for what former leaders still hold */
  public Departures(Keys keys, Layer layer) {
    this.keys = keys;
    this.range = keys.range(Kinds.DEPARTURE, layer);
  }

  public KeyRange range() {
    return range;
  }

  /** Returns the key for a process that is known by its incarnation. */
  public Bytes key(NodeId node, long incarnation) {
    return range.begin().concat(KeyTuple.of(node.value())).concat(KeyTuple.of(incarnation));
  }

  /**
   * Returns the key for the {@link Leftovers} of a node. They need not name an incarnation, so a checksum takes its
   * place. Each join changes the checksum, because it writes a new receipt.
   */
  public Bytes key(NodeId node, Map<Bytes, Bytes> leftovers) {
    CRC32C checksum = new CRC32C();
    new TreeMap<>(leftovers).forEach((key, value) -> checksum.update(key.concat(value).toByteArray()));
    return key(node, checksum.getValue());
  }

  /**
   * Returns the times by their keys. Omits malformed keys.
   *
   * @param damage called for each damaged value, which is skipped
   */
  public Map<Bytes, Long> read(ReadView reads, Consumer<DamagedValueException> damage) {
    Map<Bytes, Long> times = new TreeMap<>();
    Damage.readEach(reads.getRange(range), entry -> {
      if (StoredKey.of(keys, entry.key()).isPresent()) {
        times.put(entry.key(), decode(entry.key(), entry.value()));
      }
    }, damage);
    return times;
  }

  public static Bytes encode(long millis) {
    return new ValueWriter(VERSION).writeLong(millis).toBytes();
  }

  static long decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION, ValueReader::readLong);
  }
}
