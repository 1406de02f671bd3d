/** Turns observations into Markdown and JSON, without processes or clocks. Start with {@code Results}. */
@NullMarked
package dev.rollcall.comparison.result;

import org.jspecify.annotations.NullMarked;
