/**
 * Searches small instances of a specification for counterexamples to induction, and for an initial state that shows
 * that a proof is not vacuous. Start at {@link dev.rollcall.conformance.prove.search.CounterexampleSearch}.
 */
package dev.rollcall.conformance.prove.search;
