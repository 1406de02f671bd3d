package dev.rollcall.tools.conflicts;

import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;

/** Reports each write of a transaction before it is forwarded, whether or not it changes a value. Not thread-safe. */
public abstract class WriteTracker extends ForwardingTransaction {
  /** The store calls that write. */
  public enum Call {
    SET("sets"), CLEAR("clears"), CLEAR_RANGE("clears a range from"), ADD("adds to"), APPEND("appends to");

    private final String verb;

    Call(String verb) {
      this.verb = verb;
    }
  }

  /** One store call, and the keys that it may change. */
  public record Write(Call call, KeyRange range) {
    /** Returns the predicate of a sentence, such as "clears cluster/orders/primary". */
    @Override
    public String toString() {
      return call.verb + " " + Keys.describe(range.begin());
    }
  }

  protected WriteTracker(Transaction delegate) {
    super(delegate);
  }

  protected abstract void onWrite(Write write);

  @Override
  public final void set(Bytes key, Bytes value) {
    onWrite(new Write(Call.SET, KeyRange.single(key)));
    super.set(key, value);
  }

  @Override
  public final void clear(Bytes key) {
    onWrite(new Write(Call.CLEAR, KeyRange.single(key)));
    super.clear(key);
  }

  @Override
  public final void clearRange(KeyRange range) {
    onWrite(new Write(Call.CLEAR_RANGE, range));
    super.clearRange(range);
  }

  @Override
  public final void add(Bytes key, long delta) {
    onWrite(new Write(Call.ADD, KeyRange.single(key)));
    super.add(key, delta);
  }

  @Override
  public final void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
    onWrite(new Write(Call.APPEND, KeyRange.prefix(prefix)));
    super.setVersionstampedKey(prefix, suffix, value);
  }
}
