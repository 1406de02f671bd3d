/**
 * Runs application callbacks and blocking work off the member's thread. Start with {@code Dispatcher}.
 *
 * <p>With a bounded number of threads, a callback that waits for other callbacks can deadlock. Each heuristic against
 * that helps some programs and harms others, so document the limit rather than add another heuristic.
 */
@NullMarked
package dev.rollcall.runtime.dispatch;

import org.jspecify.annotations.NullMarked;
