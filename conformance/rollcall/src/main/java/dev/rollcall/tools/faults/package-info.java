/**
 * Repeats a step on the runtime's other code paths, under sequences of store failures: {@code StepPaths} alone, and
 * {@code GroupCheck} in a group with another step.
 */
package dev.rollcall.tools.faults;
