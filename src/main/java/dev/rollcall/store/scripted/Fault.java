package dev.rollcall.store.scripted;

/**
 * A fault that a {@link ScriptedStore} injects into one transaction. Immutable.
 *
 * @param kind how the transaction ends
 * @param call for {@link Kind#UNAVAILABLE} only: the first call that does not reach the store. 0 is {@code begin}, 1
 *     the first call on the transaction, and so on; {@code commit} counts too
 */
public record Fault(Kind kind, int call) {

  /** The possible faults. */
  public enum Kind {
    /** No fault: the underlying store determines the outcome. */
    NONE,
    /** The store is unavailable; nothing is applied. */
    UNAVAILABLE,
    /** The commit conflicts; nothing is applied. */
    CONFLICT,
    /** The commit is attempted. If it succeeds, its outcome is reported as unknown. */
    UNKNOWN_COMMITTED,
    /** Nothing is applied, and the outcome is reported as unknown. */
    UNKNOWN_NOT_COMMITTED
  }

  /** No fault. */
  public static final Fault NONE = new Fault(Kind.NONE, 0);

  /** Every call fails, starting with {@code begin}. */
  public static final Fault UNAVAILABLE = unavailableAt(0);

  /** See {@link Kind#CONFLICT}. */
  public static final Fault CONFLICT = new Fault(Kind.CONFLICT, 0);

  /** See {@link Kind#UNKNOWN_COMMITTED}. */
  public static final Fault UNKNOWN_COMMITTED = new Fault(Kind.UNKNOWN_COMMITTED, 0);

  /** See {@link Kind#UNKNOWN_NOT_COMMITTED}. */
  public static final Fault UNKNOWN_NOT_COMMITTED = new Fault(Kind.UNKNOWN_NOT_COMMITTED, 0);

  public Fault {
    if (call < 0) {
      throw new IllegalArgumentException("call " + call + " is negative; call 0 begins the transaction");
    }
  }

  /** Returns a fault that makes the store unavailable from the given call onwards; see {@link #call}. */
  public static Fault unavailableAt(int call) {
    return new Fault(Kind.UNAVAILABLE, call);
  }
}
