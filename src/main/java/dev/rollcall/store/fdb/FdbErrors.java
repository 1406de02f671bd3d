package dev.rollcall.store.fdb;

import static dev.rollcall.store.fdb.FdbErrors.Meaning.CALLER;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.CONFLICT;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.MAYBE;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.MAYBE_STILL;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.MISUSE;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.NOTHING;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.StoreUnavailableException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;

/**
 * Maps FoundationDB's error codes to outcomes, for reads and for commits. FoundationDB's own retry loop asks only
 * whether it may try again; this table also says whether the transaction may have been applied.
 *
 * <p>A code that is not in the table proves nothing: after a failed read nothing was applied, after a failed commit it
 * is not known.
 */
enum FdbErrors {
  // The normal failure of a commit.
  /** Another transaction wrote something that this transaction read. */
  NOT_COMMITTED(1020, NOTHING, CONFLICT),
  /** The client has ensured, with a conflicting transaction of its own, that the commit is no longer in flight. */
  COMMIT_UNKNOWN_RESULT(1021, NOTHING, MAYBE),
  /** Occurs only with the client's idempotency ids, which this store does not use. It means the same as 1021. */
  COMMIT_UNKNOWN_RESULT_FATAL(1022, NOTHING, MAYBE),

  // The client gave up by itself, and the commit that it sent may arrive later.
  /** The timeout of {@code begin} has elapsed. */
  TRANSACTION_TIMED_OUT(1031, NOTHING, MAYBE_STILL),
  /** A part of the client waited too long. */
  TIMED_OUT(1004, NOTHING, MAYBE_STILL),
  /** The store or the transaction was closed meanwhile. */
  TRANSACTION_CANCELLED(1025, NOTHING, MAYBE_STILL),
  /** The same as 1025, from within the client. */
  OPERATION_CANCELLED(1101, NOTHING, MAYBE_STILL),
  /** The client switched to another library because the servers were upgraded; the old library had sent the commit. */
  CLUSTER_VERSION_CHANGED(1039, NOTHING, MAYBE_STILL),
  /** The client should turn this into 1021 once it is sure; here it did not. */
  REQUEST_MAYBE_DELIVERED(1030, NOTHING, MAYBE_STILL),

  // The servers cannot serve this version of the data.
  /**
   * The transaction is older than five seconds: the servers can neither read at its version nor detect its conflicts.
   */
  TRANSACTION_TOO_OLD(1007, NOTHING, CONFLICT),
  /** The server is behind the read version; the client has already waited for it. */
  FUTURE_VERSION(1009, NOTHING, NOTHING),
  /** The same as 1009, and the server expects it to take long. */
  PROCESS_BEHIND(1037, NOTHING, NOTHING),

  // The servers refuse the transaction and have applied nothing.
  /** An operator, a backup or a restore has locked the database. Trying again is useless until it is unlocked. */
  DATABASE_LOCKED(1038, NOTHING, NOTHING),
  COMMIT_PROXY_MEMORY_LIMIT_EXCEEDED(1042, NOTHING, NOTHING),
  GRV_PROXY_MEMORY_LIMIT_EXCEEDED(1078, NOTHING, NOTHING),
  BATCH_TRANSACTION_THROTTLED(1051, NOTHING, NOTHING),
  TAG_THROTTLED(1213, NOTHING, NOTHING),
  PROXY_TAG_THROTTLED(1223, NOTHING, NOTHING),
  STORAGE_QUOTA_EXCEEDED(1225, NOTHING, NOTHING),
  /** Version 7.4. In 7.3 only servers have this code, for a failure among themselves. */
  TRANSACTION_THROTTLED_HOT_SHARD(1235, NOTHING, NOTHING),
  /** Version 7.4. An operator has locked a range of keys, such as for a bulk load. */
  TRANSACTION_REJECTED_RANGE_LOCKED(1242, NOTHING, NOTHING),

  // The cluster requires tenants, so it never accepts a transaction of this store.
  TENANT_NAME_REQUIRED(2130, NOTHING, NOTHING),
  TENANT_NOT_FOUND(2131, NOTHING, NOTHING),
  TENANTS_DISABLED(2136, NOTHING, NOTHING),
  ILLEGAL_TENANT_ACCESS(2138, NOTHING, NOTHING),
  TENANT_REMOVED(2142, NOTHING, NOTHING),
  TENANT_LOCKED(2144, NOTHING, NOTHING),

  // Errors of the caller, thrown as the store interface specifies.
  KEY_OUTSIDE_LEGAL_RANGE(2004, CALLER, CALLER),
  INVERTED_RANGE(2005, CALLER, CALLER),
  RANGE_LIMITS_INVALID(2012, CALLER, CALLER),
  /** Writes and conflict ranges together exceed 10 MB. The client refuses this before it sends anything. */
  TRANSACTION_TOO_LARGE(2101, CALLER, CALLER),
  KEY_TOO_LARGE(2102, CALLER, CALLER),
  VALUE_TOO_LARGE(2103, CALLER, CALLER),
  /** A read of a range that may contain the transaction's own versionstamped key. */
  ACCESSED_UNREADABLE(1036, MISUSE, MISUSE),
  USED_DURING_COMMIT(2017, MISUSE, MISUSE);

  /** The meaning of a failed call for the transaction. */
  enum Meaning {
    /** Nothing was applied, and a new transaction may succeed. */
    NOTHING,
    /** Nothing was applied, because of another transaction. */
    CONFLICT,
    /** The transaction was applied as a whole or not at all, and this no longer changes. */
    MAYBE,
    /** The transaction was applied as a whole or not at all, and may still be applied later. */
    MAYBE_STILL,
    /** Nothing was or will be applied: an argument is wrong. */
    CALLER,
    /** Nothing was or will be applied: the call is not allowed here. */
    MISUSE
  }

  private static final Map<Integer, FdbErrors> BY_CODE = new HashMap<>();

  static {
    for (FdbErrors error : values()) {
      BY_CODE.put(error.code, error);
    }
  }

  private final int code;
  private final Meaning duringRead;
  private final Meaning duringCommit;

  FdbErrors(int code, Meaning duringRead, Meaning duringCommit) {
    this.code = code;
    this.duringRead = duringRead;
    this.duringCommit = duringCommit;
  }

  int code() {
    return code;
  }

  static Meaning duringRead(int code) {
    FdbErrors listed = BY_CODE.get(code);
    return listed == null ? NOTHING : listed.duringRead;
  }

  static Meaning duringCommit(int code) {
    FdbErrors listed = BY_CODE.get(code);
    return listed == null ? MAYBE_STILL : listed.duringCommit;
  }

  /**
   * Returns the exception for a call that failed before the commit.
   *
   * @param call what the call tried to do
   */
  static RuntimeException ofRead(FDBException error, String call) {
    return exception(duringRead(error.getCode()), error, call);
  }

  /** Returns the exception for a meaning that is an exception. */
  static RuntimeException exception(Meaning meaning, FDBException error, String call) {
    String told = call + ": FoundationDB: " + error.getMessage() + " (" + error.getCode() + ")";
    return switch (meaning) {
      case CALLER -> new IllegalArgumentException(told, error);
      case MISUSE -> new IllegalStateException(told, error);
      default -> new StoreUnavailableException(told, error);
    };
  }

  /** Returns the error of FoundationDB's failed future. Throws any other cause. */
  static FDBException cause(CompletionException ended) {
    if (ended.getCause() instanceof FDBException error) {
      return error;
    }
    throw ended;
  }
}
