/**
 * Represents TLA+ values and operators in Z3, and sets up its solvers. Proofs trust this package. Start at
 * {@link dev.rollcall.conformance.prove.smt.Term}, then read {@code Logic}.
 */
package dev.rollcall.conformance.prove.smt;
