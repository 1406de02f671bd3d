/**
 * Checks that each step is atomic, as the specification assumes. Start with {@code ConflictRule}. {@code ReadExemption}
 * lists the reads that need no read conflict, and why. The rule also applies to groups of steps, and to steps that use
 * a cached read version.
 */
package dev.rollcall.tools.conflicts;
