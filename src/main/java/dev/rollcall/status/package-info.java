/**
 * Read-only access to a cluster's state, heartbeat ages and journal, for operators and health checks. Start with
 * {@link dev.rollcall.status.StatusReader}. Nothing in this package writes to the store or starts a thread.
 */
@NullMarked
package dev.rollcall.status;

import org.jspecify.annotations.NullMarked;
