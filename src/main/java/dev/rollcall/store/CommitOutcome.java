package dev.rollcall.store;

/**
 * The outcome of a commit. All three outcomes occur in normal operation, so they are returned as values. Only a store
 * that could not be reached at all causes an exception, {@link StoreUnavailableException}.
 */
public sealed interface CommitOutcome {

  /** The whole transaction was applied at {@code versionstamp}; {@link Versionstamp#NONE} if it was read-only. */
  record Committed(Versionstamp versionstamp) implements CommitOutcome {

    /** The outcome of every read-only transaction. */
    public static final Committed READ_ONLY = new Committed(Versionstamp.NONE);
  }

  /**
   * Nothing was applied. Another transaction wrote a key that this one had read, or this one is too old to be checked
   * for conflicts. Retry it from the start. Corresponds to FoundationDB errors 1020 (not committed) and 1007
   * (transaction too old) at commit.
   */
  record Conflict() implements CommitOutcome {

    /** The singleton instance. */
    public static final Conflict INSTANCE = new Conflict();
  }

  /**
   * The transaction was either applied in full or not at all, and the store cannot determine which. It will not be
   * applied after another transaction of the same store has begun, so the caller can read the affected keys to decide
   * whether to retry.
   *
   * <p>Corresponds to FoundationDB error 1021 (commit unknown result), and to errors with which the client abandons a
   * commit that it has sent, such as 1031 (transaction timed out) and 1039 (cluster version changed). After the latter,
   * {@code FdbStore} itself ensures that the commit is not applied later.
   */
  record Unknown() implements CommitOutcome {

    /** The singleton instance. */
    public static final Unknown INSTANCE = new Unknown();
  }
}
