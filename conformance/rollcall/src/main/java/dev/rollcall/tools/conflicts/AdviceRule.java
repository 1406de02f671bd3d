package dev.rollcall.tools.conflicts;

import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks that the guards and the effect of an action read no key that is only advice; see {@link KeyUse}. The models of
 * the actions lack these keys, so exploration would take only the branch in which they are absent. For the same reason,
 * a read counts even if the step is refused. Not thread-safe.
 */
public final class AdviceRule {
  public static final String NAME = "ActionsReadNoAdvice";

  /** Disjoint ranges, by their first key. */
  private final NavigableMap<Bytes, KeyRange> advice = new TreeMap<>();
  /** Caches the answer for each key, because exploration reads a few keys millions of times. */
  private final Map<Bytes, Boolean> isAdvice = new HashMap<>();
  private final Consumer<String> onViolation;

  /** @param onViolation receives the explanation of each violation */
  public AdviceRule(Keys keys, Consumer<String> onViolation) {
    this.onViolation = onViolation;
    Stream.of(KeyUse.ADVICE, KeyUse.QUEUE).flatMap(use -> use.ranges(keys).stream())
        .forEach(range -> advice.put(range.begin(), range));
  }

  /** Wraps a transaction so that its reads are checked. */
  public Transaction checked(Transaction transaction) {
    return new ForwardingTransaction(transaction) {
      @Override
      protected Bytes get(ReadView view, Bytes key) {
        check(key);
        return super.get(view, key);
      }

      @Override
      protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
        keys.forEach(AdviceRule.this::check);
        return super.getAll(view, keys);
      }

      @Override
      protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
        check(range);
        return super.getRange(view, range, limit, reverse);
      }
    };
  }

  private void check(Bytes key) {
    if (isAdvice.computeIfAbsent(key, any -> adviceIn(KeyRange.single(any)).isPresent()) && isInAction()) {
      report(Keys.describe(key));
    }
  }

  private void check(KeyRange range) {
    adviceIn(range).filter(_ -> isInAction()).ifPresent(read -> report("keys under " + Keys.describe(read.begin())));
  }

  private Optional<KeyRange> adviceIn(KeyRange range) {
    return Optional.ofNullable(advice.lowerEntry(range.end())).map(Map.Entry::getValue)
        .filter(nearest -> KeyRanges.overlap(nearest, range));
  }

  private static boolean isInAction() {
    return CallSite.isCalledFrom(GuardedAction.class);
  }

  private void report(String read) {
    onViolation.accept("an action reads " + read + ". Such a key is only advice on when to try a step, so no "
        + "specification covers its effect on the result. The read is in " + new CallSite() + ". Move it out of "
        + "the action, or specify the key and change its use in KeyUse.java");
  }
}
