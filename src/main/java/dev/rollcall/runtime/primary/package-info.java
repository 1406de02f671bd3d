/** The election of the primary, and the removal of old data, which is the primary's duty. */
@NullMarked
package dev.rollcall.runtime.primary;

import org.jspecify.annotations.NullMarked;
