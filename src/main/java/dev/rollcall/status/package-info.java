/**
 * Read-only access to a cluster for operators and health checks: a consistent snapshot of its state, the age of its
 * heartbeats, and its journal. Nothing in this package writes to the store or starts a thread.
 */
@NullMarked
package dev.rollcall.status;

import org.jspecify.annotations.NullMarked;
