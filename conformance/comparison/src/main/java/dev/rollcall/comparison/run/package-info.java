/** Runs the candidates of all products side by side, and injects the faults. Start with {@code Comparison}. */
@NullMarked
package dev.rollcall.comparison.run;

import org.jspecify.annotations.NullMarked;
