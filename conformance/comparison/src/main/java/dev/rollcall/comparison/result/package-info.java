/**
 * Turns the measurements into Markdown and JSON reports. It starts no processes and reads no clocks. Start with
 * {@code Results}.
 */
@NullMarked
package dev.rollcall.comparison.result;

import org.jspecify.annotations.NullMarked;
