/** Runs application callbacks and blocking work off the member's thread. Start with {@code Dispatcher}. */
@NullMarked
package dev.rollcall.runtime.dispatch;

import org.jspecify.annotations.NullMarked;
