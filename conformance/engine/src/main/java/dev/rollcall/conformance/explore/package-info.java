/**
 * Checks an implementation against every transition of a model. This is called <em>exploration</em>. This package holds
 * the adapter interfaces, options and results; start at {@link dev.rollcall.conformance.explore.Explorer}, which
 * connects the subpackages.
 *
 * <p>A passing result relies on three subpackages: {@code compare} checks each step, and {@code search} and
 * {@code graph} ensure that no step is missed. Of the others, {@code mutant} tests the checks themselves, and
 * {@code counterexample} only explains a failure.
 *
 * <p>Exploration reaches each state by restoring a snapshot of the implementation. Traces that cover every transition
 * would need hundreds of megabytes, and TLC's dump of its graph has no refusals, hidden state or store failures.
 *
 * <p>If the digest of the spec's state graph is already recorded, a code change can be checked without running TLC. The
 * price is that the model's bounds and the environment's guards are written twice, in TLA+ and in Java. Comparing the
 * digests checks that the two agree.
 *
 * <p>Every enabled and disabled step is tried in every state. Running a step on a stale snapshot of the store, or on
 * its {@code OtherPaths}, costs several times as much, so those checks may run only in a fixed sample of the states.
 */
package dev.rollcall.conformance.explore;
