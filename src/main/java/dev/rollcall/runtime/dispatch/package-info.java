/**
 * Runs the application's callbacks, and work that may block, on threads other than the member's own. It orders the
 * events and tracks the open futures.
 */
@NullMarked
package dev.rollcall.runtime.dispatch;

import org.jspecify.annotations.NullMarked;
