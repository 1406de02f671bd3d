/**
 * Named elections and locks. Start with {@code ElectionPolicy}, which performs the side effects of the ownership state
 * machine for elections.
 */
@NullMarked
package dev.rollcall.runtime.election;

import org.jspecify.annotations.NullMarked;
