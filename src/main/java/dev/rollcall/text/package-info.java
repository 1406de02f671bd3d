/** Formats strings and durations for terminals, logs and messages. */
@NullMarked
package dev.rollcall.text;

import org.jspecify.annotations.NullMarked;
