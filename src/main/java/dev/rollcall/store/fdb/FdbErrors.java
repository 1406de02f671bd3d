package dev.rollcall.store.fdb;

import static dev.rollcall.store.fdb.FdbErrors.Meaning.BAD_ARGUMENT;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.CONFLICT;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.IN_FLIGHT;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.MISUSE;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.UNAPPLIED;
import static dev.rollcall.store.fdb.FdbErrors.Meaning.UNKNOWN;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.StoreRefusedException;
import dev.rollcall.store.StoreUnavailableException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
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
  NOT_COMMITTED(1020, UNAPPLIED, CONFLICT),
  /** The commit is no longer in flight: the client has fenced it off with a conflicting transaction. */
  COMMIT_UNKNOWN_RESULT(1021, UNAPPLIED, UNKNOWN),
  /** Equivalent to commit_unknown_result (1021). Occurs only if the database has automatic idempotency. */
  COMMIT_UNKNOWN_RESULT_FATAL(1022, UNAPPLIED, UNKNOWN),

  // The client stopped waiting for a reply, but the commit may still reach the servers.
  /** The transaction timeout that was passed to {@code begin} has elapsed. */
  TRANSACTION_TIMED_OUT(1031, UNAPPLIED, IN_FLIGHT),
  /** An internal operation of the client timed out. */
  TIMED_OUT(1004, UNAPPLIED, IN_FLIGHT),
  /** The store or the transaction was closed during the call. */
  TRANSACTION_CANCELLED(1025, UNAPPLIED, IN_FLIGHT),
  /** The client cancelled the operation internally. */
  OPERATION_CANCELLED(1101, UNAPPLIED, IN_FLIGHT),
  /** A server upgrade made the multi-version client switch libraries after the old library had sent the commit. */
  CLUSTER_VERSION_CHANGED(1039, UNAPPLIED, IN_FLIGHT),
  /** The request may have been delivered, and the client has not converted this into {@code commit_unknown_result}. */
  REQUEST_MAYBE_DELIVERED(1030, UNAPPLIED, IN_FLIGHT),

  // The servers cannot serve data at the transaction's read version.
  /** The transaction is older than five seconds, so the servers can neither serve its reads nor check its conflicts. */
  TRANSACTION_TOO_OLD(1007, UNAPPLIED, CONFLICT),
  /** The server has not reached the read version, although the client has already waited. */
  FUTURE_VERSION(1009, UNAPPLIED, UNAPPLIED),
  /** The storage server is behind the read version and does not expect to catch up soon. */
  PROCESS_BEHIND(1037, UNAPPLIED, UNAPPLIED),

  // The servers refuse the transaction and have applied nothing.
  /** An operator, a backup or a restore has locked the database. Trying again is useless until it is unlocked. */
  DATABASE_LOCKED(1038, UNAPPLIED, UNAPPLIED),
  COMMIT_PROXY_MEMORY_LIMIT_EXCEEDED(1042, UNAPPLIED, UNAPPLIED),
  GRV_PROXY_MEMORY_LIMIT_EXCEEDED(1078, UNAPPLIED, UNAPPLIED),
  BATCH_TRANSACTION_THROTTLED(1051, UNAPPLIED, UNAPPLIED),
  TAG_THROTTLED(1213, UNAPPLIED, UNAPPLIED),
  PROXY_TAG_THROTTLED(1223, UNAPPLIED, UNAPPLIED),
  STORAGE_QUOTA_EXCEEDED(1225, UNAPPLIED, UNAPPLIED),
  /** A hot shard throttled the transaction. Clients see this from version 7.4; in 7.3 the code is server-internal. */
  TRANSACTION_THROTTLED_HOT_SHARD(1235, UNAPPLIED, UNAPPLIED),
  /** An operator has locked a key range, for example for a bulk load. Added in FoundationDB 7.4. */
  TRANSACTION_REJECTED_RANGE_LOCKED(1242, UNAPPLIED, UNAPPLIED),

  /** The cluster requires authorization, and does not trust this client. */
  PERMISSION_DENIED(6000, UNAPPLIED, IN_FLIGHT),

  // The cluster requires tenants, so it never accepts a transaction of this store.
  TENANT_NAME_REQUIRED(2130, UNAPPLIED, UNAPPLIED),
  TENANT_NOT_FOUND(2131, UNAPPLIED, UNAPPLIED),
  TENANTS_DISABLED(2136, UNAPPLIED, UNAPPLIED),
  ILLEGAL_TENANT_ACCESS(2138, UNAPPLIED, UNAPPLIED),
  TENANT_REMOVED(2142, UNAPPLIED, UNAPPLIED),
  TENANT_LOCKED(2144, UNAPPLIED, UNAPPLIED),

  // Errors caused by the caller. They are thrown as the exceptions that the store interface specifies.
  KEY_OUTSIDE_LEGAL_RANGE(2004, BAD_ARGUMENT, BAD_ARGUMENT),
  INVERTED_RANGE(2005, BAD_ARGUMENT, BAD_ARGUMENT),
  RANGE_LIMITS_INVALID(2012, BAD_ARGUMENT, BAD_ARGUMENT),
  /** Writes and conflict ranges together exceed 10 MB. The client refuses this before it sends anything. */
  TRANSACTION_TOO_LARGE(2101, BAD_ARGUMENT, BAD_ARGUMENT),
  KEY_TOO_LARGE(2102, BAD_ARGUMENT, BAD_ARGUMENT),
  VALUE_TOO_LARGE(2103, BAD_ARGUMENT, BAD_ARGUMENT),
  /** A read of a range that may contain the transaction's own versionstamped key. */
  ACCESSED_UNREADABLE(1036, MISUSE, MISUSE),
  USED_DURING_COMMIT(2017, MISUSE, MISUSE);

  /** What a failed call implies about whether the transaction was applied. */
  enum Meaning {
    /** Nothing was applied, and a new transaction may succeed. */
    UNAPPLIED,
    /** Nothing was applied, because of a conflict with another transaction. */
    CONFLICT,
    /** The transaction may or may not have been applied, and the commit is no longer in flight. */
    UNKNOWN,
    /** The transaction may or may not have been applied, and the commit may still arrive later. */
    IN_FLIGHT,
    /** Nothing was or will be applied: an argument is wrong. */
    BAD_ARGUMENT,
    /** Nothing was or will be applied: the call is not allowed in the transaction's current state. */
    MISUSE
  }

  /** The errors that last until an operator acts, or an operation such as a restore ends. */
  private static final Set<FdbErrors> PERMANENT = EnumSet.of(DATABASE_LOCKED, STORAGE_QUOTA_EXCEEDED,
      TRANSACTION_REJECTED_RANGE_LOCKED, PERMISSION_DENIED, TENANT_NAME_REQUIRED, TENANT_NOT_FOUND, TENANTS_DISABLED,
      ILLEGAL_TENANT_ACCESS, TENANT_REMOVED, TENANT_LOCKED);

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
    return listed == null ? UNAPPLIED : listed.duringRead;
  }

  static Meaning duringCommit(int code) {
    FdbErrors listed = BY_CODE.get(code);
    return listed == null ? IN_FLIGHT : listed.duringCommit;
  }

  /** Translates an error that occurred before the commit; {@code call} describes the operation for the message. */
  static RuntimeException ofRead(FDBException error, String call) {
    return exception(duringRead(error.getCode()), error, call);
  }

  /** Wraps a FoundationDB error in the exception type that the store interface specifies. */
  static RuntimeException exception(Meaning meaning, FDBException error, String call) {
    String message = call + ": FoundationDB: " + error.getMessage() + " (" + error.getCode() + ")";
    return switch (meaning) {
      case BAD_ARGUMENT -> new IllegalArgumentException(message, error);
      case MISUSE -> new IllegalStateException(message, error);
      default -> PERMANENT.contains(BY_CODE.get(error.getCode())) ? new StoreRefusedException(message, error)
          : new StoreUnavailableException(message, error);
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
