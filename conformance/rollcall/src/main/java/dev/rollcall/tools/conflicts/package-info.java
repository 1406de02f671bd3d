/**
 * Checks that each step is atomic, as the specification assumes. Start with {@code ConflictRule}. {@code ReadExemption}
 * lists the reads that need no read conflict, and why.
 */
package dev.rollcall.tools.conflicts;
