package dev.rollcall.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Read access to one consistent state of a store. A view is thread-safe only if the object that returned it is. */
public interface ReadView {

  /** The limit of a range read that returns all entries. */
  int UNLIMITED = 0;

  /**
   * Returns the value of {@code key}, or null if the key does not exist. The result is not an {@code Optional} because
   * this method is on the hot path of conformance checks, which run many millions of transactions.
   *
   * @throws StoreUnavailableException if the store cannot be reached
   */
  @Nullable
  Bytes get(Bytes key);

  /**
   * Returns the values of the given keys in the same order, with null for each missing key. Equivalent to calling
   * {@link #get} for each key, but a store may issue the reads concurrently.
   *
   * @throws StoreUnavailableException if the store cannot be reached
   */
  default List<@Nullable Bytes> getAll(List<Bytes> keys) {
    List<@Nullable Bytes> values = new ArrayList<>(keys.size());
    keys.forEach(key -> values.add(get(key)));
    return values;
  }

  /**
   * Issues several reads in one round trip, so that the transaction can later read the same keys without one. This is
   * only a hint: it adds no read conflict and changes no result. The default implementation does nothing.
   *
   * @param reads names the keys and ranges; a store without round trips does not call it
   * @throws StoreUnavailableException if the store cannot be reached
   */
  default void prefetch(Consumer<ReadSet> reads) {}

  /**
   * Returns the first {@code limit} entries of {@code range} in key order. With {@code reverse}, returns the last
   * entries in descending order. The list is immutable.
   *
   * @param limit the maximum number of entries, or {@link #UNLIMITED} for all
   * @throws IllegalArgumentException if {@code limit} is negative
   * @throws StoreUnavailableException if the store cannot be reached
   */
  List<KeyValue> getRange(KeyRange range, int limit, boolean reverse);

  /** Returns all entries of {@code range} in key order. */
  default List<KeyValue> getRange(KeyRange range) {
    return getRange(range, UNLIMITED, false);
  }
}
