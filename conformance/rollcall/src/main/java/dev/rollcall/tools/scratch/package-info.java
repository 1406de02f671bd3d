/**
 * Temporary stores for checks that run on a shared FoundationDB cluster and must leave no keys behind. Start with
 * {@code FdbStores}.
 */
package dev.rollcall.tools.scratch;
