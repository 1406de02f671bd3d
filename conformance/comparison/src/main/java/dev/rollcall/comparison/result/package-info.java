/** Turns observations into figures, a Markdown table and JSON. It starts no process and reads no clock. */
@NullMarked
package dev.rollcall.comparison.result;

import org.jspecify.annotations.NullMarked;
