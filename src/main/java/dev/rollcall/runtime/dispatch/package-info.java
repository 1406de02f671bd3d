/**
 * Runs application callbacks and blocking work off the member's thread. Start with {@code Dispatcher}.
 *
 * <p>Bounded threads cannot keep every wait from deadlocking, and a heuristic that helps some programs harms others.
 * Prefer a documented limit to a further heuristic.
 */
@NullMarked
package dev.rollcall.runtime.dispatch;

import org.jspecify.annotations.NullMarked;
