/** Primary election, and the cleanup of obsolete data by the primary. Start with {@code PrimaryElection}. */
@NullMarked
package dev.rollcall.runtime.primary;

import org.jspecify.annotations.NullMarked;
