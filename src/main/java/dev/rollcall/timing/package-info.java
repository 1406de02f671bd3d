/**
 * Backoff and monitoring rules, which the runtime follows and from which the API computes its bounds; not exported.
 * Start with {@link dev.rollcall.timing.Backoff}.
 */
@NullMarked
package dev.rollcall.timing;

import org.jspecify.annotations.NullMarked;
