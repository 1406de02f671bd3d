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
 * Maps FoundationDB's error codes to outcomes, for reads and for commits. FoundationDB's own retry loop only decides
 * whether an error is retryable; this table also records whether the transaction may have been applied.
 *
 * <p>Unlisted codes are treated conservatively: a failed read applied nothing, and a failed commit may be in flight.
 */
enum FdbErrors {
  // Commit failures that occur in normal operation.
  /** Another transaction wrote something that this transaction read. */
  NOT_COMMITTED(1020, NOTHING, CONFLICT),
  /** The client has ensured, with a conflicting transaction of its own, that the commit is no longer in flight. */
  COMMIT_UNKNOWN_RESULT(1021, NOTHING, MAYBE),
  /** Occurs only with the client's idempotency ids, which this store does not use. It means the same as 1021. */
  COMMIT_UNKNOWN_RESULT_FATAL(1022, NOTHING, MAYBE),

  // The client abandoned the request, so a commit that it has sent may still arrive.
  /** The timeout of {@code begin} has elapsed. */
  TRANSACTION_TIMED_OUT(1031, NOTHING, MAYBE_STILL),
  /** An internal operation of the client timed out. */
  TIMED_OUT(1004, NOTHING, MAYBE_STILL),
  /** The store or the transaction was closed during the call. */
  TRANSACTION_CANCELLED(1025, NOTHING, MAYBE_STILL),
  /** The client cancelled the operation internally. */
  OPERATION_CANCELLED(1101, NOTHING, MAYBE_STILL),
  /** The client switched to another library because the servers were upgraded; the old library had sent the commit. */
  CLUSTER_VERSION_CHANGED(1039, NOTHING, MAYBE_STILL),
  /** The request may have been delivered, and the client has not converted this into {@code commit_unknown_result}. */
  REQUEST_MAYBE_DELIVERED(1030, NOTHING, MAYBE_STILL),

  // The servers cannot serve this version of the data.
  /** The transaction is older than five seconds, so the servers can neither serve its reads nor check its conflicts. */
  TRANSACTION_TOO_OLD(1007, NOTHING, CONFLICT),
  /** The server is behind the read version; the client has already waited for it. */
  FUTURE_VERSION(1009, NOTHING, NOTHING),
  /** The storage server is behind the read version and does not expect to catch up soon. */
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
  /** A hot shard throttled the transaction. Clients see this from version 7.4; in 7.3 the code is server-internal. */
  TRANSACTION_THROTTLED_HOT_SHARD(1235, NOTHING, NOTHING),
  /** An operator has locked a key range, for example for a bulk load. Added in FoundationDB 7.4. */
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
    /** The transaction may or may not have been applied, and the commit is no longer in flight. */
    MAYBE,
    /** The transaction may or may not have been applied, and the commit may still arrive later. */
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

  /** Translates an error that occurred before the commit; {@code call} describes the operation for the message. */
  static RuntimeException ofRead(FDBException error, String call) {
    return exception(duringRead(error.getCode()), error, call);
  }

  /** Wraps a FoundationDB error in the exception type that the store interface specifies. */
  static RuntimeException exception(Meaning meaning, FDBException error, String call) {
    String told = call + ": FoundationDB: " + error.getMessage() + " (" + error.getCode() + ")";
    return switch (meaning) {
      case CALLER -> new IllegalArgumentException(told, error);
      case MISUSE -> new IllegalStateException(told, error);
      default -> new StoreUnavailableException(told, error);
    };
  }

  /** Unwraps the {@link FDBException} of a failed future, and rethrows any other failure. */
  static FDBException cause(CompletionException ended) {
    if (ended.getCause() instanceof FDBException error) {
      return error;
    }
    throw ended;
  }
}
