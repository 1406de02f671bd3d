/**
 * The trusted comparison: decides whether steps and state graphs match the spec, independently of search and reporting.
 * Start at {@link dev.rollcall.conformance.explore.compare.CanonicalHash} for graph digests, and at
 * {@link dev.rollcall.conformance.explore.compare.FaultCheck} for store failures. A single fault-free step is compared
 * by {@link dev.rollcall.conformance.replay.StepCheck}.
 */
package dev.rollcall.conformance.explore.compare;
