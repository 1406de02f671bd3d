/**
 * Cluster membership, leader election, actor placement and locks on FoundationDB, implemented from a model-checked TLA+
 * specification.
 *
 * <p>Start with {@link dev.rollcall.ClusterMember} to join a cluster, or with {@link dev.rollcall.ClusterObserver} to
 * track one without joining. Both need a {@link dev.rollcall.store.Store}. The package {@code dev.rollcall.status}
 * reads the state of a cluster for operators, and {@code dev.rollcall.testkit} runs in-memory clusters in tests.
 *
 * <h2>Exceptions</h2>
 *
 * <p>The library throws the following, or fails a future with them. Most of its own exceptions extend
 * {@code IllegalStateException}, so catch them before it.
 *
 * <dl>
 *   <dt>{@code StoreUnavailableException}, {@code ConflictException}, {@code TimeoutException}
 *   <dd>Retry with backoff.
 *   <dt>{@code OutcomeUnknownException}, {@code FDBException}
 *   <dd>The work may have been applied. Unless it is idempotent, find that out before you retry.
 *   <dt>{@code ActorRefusedException}, {@code CompletionException}
 *   <dd>Its reason or cause decides.
 *   <dt>{@code IllegalStateException}
 *   <dd>If the member is leaving, has left or is in a terminal state, retry once it has joined again. Otherwise fix the
 *       program.
 *   <dt>{@code StaleFenceException}, {@code CancellationException}, {@code InterruptedException}
 *   <dd>Stop the work: the role has ended, the request was withdrawn, or the member was closed.
 *   <dt>{@code SettingsMismatchException}, {@code DamagedValueException}, {@code UnsupportedFormatException},
 *       {@code StoreClosedException}, {@code ClientMissingException}, {@code DirectoryMissingException},
 *       {@code StoreRefusedException}, {@code IOException}, {@code UnknownHostException}
 *   <dd>Do not retry until the cause in the message is gone.
 *   <dt>{@code IllegalArgumentException}, {@code NullPointerException}, {@code IndexOutOfBoundsException},
 *       {@code NoSuchElementException}, {@code ClassCastException}
 *   <dd>Fix the program.
 *   <dt>{@code AssertionError}
 *   <dd>A wait or a check of the test kit has failed.
 * </dl>
 */
@NullMarked
package dev.rollcall;

import org.jspecify.annotations.NullMarked;
