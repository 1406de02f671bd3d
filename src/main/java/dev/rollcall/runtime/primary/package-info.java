/** The election of the primary, and the primary's removal of old data. Start with {@code PrimaryElection}. */
@NullMarked
package dev.rollcall.runtime.primary;

import org.jspecify.annotations.NullMarked;
