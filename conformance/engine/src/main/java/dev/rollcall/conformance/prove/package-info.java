/**
 * Proves the safety properties of a TLA+ specification by induction with Z3, for constants of any size. This package
 * has the entry points, the result types and the classes that produce them. Start at
 * {@link dev.rollcall.conformance.prove.Prover}, and at {@code CrossChecker}, which tests a proof against TLC.
 *
 * <p>The soundness of a proof depends on {@code Prover}, {@code translate} and {@code smt}; applying it to a model
 * depends on {@code cover}. The cross-check, the search for counterexamples, {@code infer} and {@code report} test,
 * explain and complete proofs, but cannot make a false property count as proved.
 *
 * <p>The prover reads the same modules as TLC, so there is no second specification to keep in sync. TLAPS would need
 * manual proofs, to be updated after every change, and Apalache checks only a fixed number of nodes.
 */
package dev.rollcall.conformance.prove;
