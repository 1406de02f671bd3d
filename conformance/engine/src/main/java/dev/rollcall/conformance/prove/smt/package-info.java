/**
 * Represents TLA+ values and operators in Z3, and sets up its solvers. The soundness of proofs depends on this package.
 * Start at {@link dev.rollcall.conformance.prove.smt.Term}, then read {@code Logic}.
 */
package dev.rollcall.conformance.prove.smt;
