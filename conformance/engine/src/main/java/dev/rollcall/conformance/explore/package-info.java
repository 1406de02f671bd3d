/**
 * Checks an implementation against every transition of a model. This package holds the adapter interfaces, options and
 * results; start at {@link dev.rollcall.conformance.explore.Explorer}, which connects the subpackages.
 *
 * <p>A passing result relies on three subpackages: {@code compare} checks each step, and {@code search} and
 * {@code graph} ensure that no step is missed. Of the others, {@code mutant} tests the checks themselves, and
 * {@code counterexample} only explains a failure.
 *
 * <p>Exploration restores snapshots, because covering traces would need hundreds of megabytes, and TLC's dump of its
 * graph has no refusals, hidden state or store failures. With a pinned digest, a change of code needs no TLC run. In
 * return, the bounds and the environment's guards are written twice, and the digest checks that they agree.
 *
 * <p>Plain steps and refusals are tried in every state. Stale snapshots and {@code OtherPaths} multiply the cost of a
 * step, so they may be tried only in a fixed sample of the states.
 */
package dev.rollcall.conformance.explore;
