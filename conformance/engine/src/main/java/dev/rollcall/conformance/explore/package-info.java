/**
 * Checks an implementation against every transition of a model. This package holds the adapter interfaces, options and
 * results; start at {@link dev.rollcall.conformance.explore.Explorer}, which connects the subpackages.
 *
 * <p>A passing result relies on three subpackages: {@code compare} checks each step, and {@code search} and
 * {@code graph} ensure that no step is missed. Of the others, {@code mutant} tests the checks themselves, and
 * {@code counterexample} only explains a failure.
 */
package dev.rollcall.conformance.explore;
