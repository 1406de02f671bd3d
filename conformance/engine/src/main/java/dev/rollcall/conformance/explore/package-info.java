/**
 * Checks an implementation against every transition of a model. This package holds the adapter interfaces, options and
 * results; start at {@link dev.rollcall.conformance.explore.Explorer}, which connects the subpackages.
 *
 * <p>A passing result relies on {@code compare} to judge each step, and on {@code search} and {@code graph} to omit
 * none. {@code mutant} tests the checks themselves, and {@code counterexample} only explains a failure.
 */
package dev.rollcall.conformance.explore;
