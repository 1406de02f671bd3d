/**
 * Tests during an exploration that the checks kill mutants of the implementation. Start at
 * {@link dev.rollcall.conformance.explore.mutant.VariantCheck}.
 */
package dev.rollcall.conformance.explore.mutant;
