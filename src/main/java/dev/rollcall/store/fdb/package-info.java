/**
 * The FoundationDB store. It requires {@code org.foundationdb:fdb-java} on the class path and the native client
 * library, {@code libfdb_c}, on the machine. The rest of Rollcall requires neither.
 *
 * <p>Start with {@link dev.rollcall.store.fdb.FdbStore}. {@link dev.rollcall.store.Transaction} and
 * {@link dev.rollcall.store.CommitOutcome} describe how FoundationDB's error codes are reported.
 */
@NullMarked
package dev.rollcall.store.fdb;

import org.jspecify.annotations.NullMarked;
