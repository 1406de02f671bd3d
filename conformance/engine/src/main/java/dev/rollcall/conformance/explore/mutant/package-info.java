/**
 * Runs mutants of the implementation during an exploration, to test that the checks kill them. Start at {@link
 * dev.rollcall.conformance.explore.mutant.VariantCheck}.
 */
package dev.rollcall.conformance.explore.mutant;
