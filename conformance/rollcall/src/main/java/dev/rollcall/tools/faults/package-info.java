/**
 * Reruns a step on the runtime's optimized code paths, under sequences of store failures. Start with {@code StepPaths},
 * which runs a single step. {@code GroupCheck} runs two steps in one transaction. {@code SnapshotCheck} compares a step
 * on an outdated snapshot with the same step on current data.
 */
package dev.rollcall.tools.faults;
