package dev.rollcall.protocol.schema;

import dev.rollcall.DamagedValueException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import java.util.ArrayList;
import java.util.List;

/** Lists the clusters in a store. */
public final class ClusterNames {
  private static final Bytes CLUSTERS = KeyTuple.of("cluster");

  private ClusterNames() {}

  /**
   * Returns the cluster names in order, up to the limit. Reads only one key per cluster.
   *
   * @throws DamagedValueException if a key has the cluster prefix but no valid cluster name
   */
  public static List<String> read(ReadView reads, int limit) {
    List<String> names = new ArrayList<>();
    KeyRange rest = KeyRange.prefix(CLUSTERS);
    while (names.size() < limit) {
      List<KeyValue> first = reads.getRange(rest, 1, false);
      if (first.isEmpty()) {
        break;
      }
      String name = nameIn(first.get(0).key());
      names.add(name);
      rest = new KeyRange(CLUSTERS.concat(KeyTuple.of(name)).prefixEnd(), rest.end());
    }
    return names;
  }

  private static String nameIn(Bytes key) {
    List<String> names = KeyTuple.leading(key);
    if (names.size() < 2) {
      throw Damage.of(key, "its key is not the key of a cluster");
    }
    return names.get(1);
  }
}
