/**
 * Searches small instances of a specification for counterexamples to induction. Also finds an initial state, to show
 * that a proof is not vacuous. Start at {@link dev.rollcall.conformance.prove.search.BoundedSearch}.
 */
package dev.rollcall.conformance.prove.search;
