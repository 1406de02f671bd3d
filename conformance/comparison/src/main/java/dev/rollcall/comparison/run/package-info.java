/** Runs the candidates of all peers side by side, and injects the faults. */
@NullMarked
package dev.rollcall.comparison.run;

import org.jspecify.annotations.NullMarked;
