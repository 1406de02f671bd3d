/**
 * Proves the safety properties of a TLA+ specification by induction with Z3, for constants of any size. This package
 * has the entry points and result types. Start at {@link dev.rollcall.conformance.prove.Prover}.
 *
 * <p>The soundness of a proof depends on the prover, {@code translate} and {@code smt}; applying it to a model depends
 * on {@code cover}. The packages {@code search}, {@code crosscheck}, {@code infer} and {@code report} explain, test and
 * complete proofs, but cannot make a false property count as proved.
 */
package dev.rollcall.conformance.prove;
