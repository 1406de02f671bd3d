/**
 * Visits the states of a model, and runs the checks in each. Start at
 * {@link dev.rollcall.conformance.explore.search.TransitionWorker}, which follows TLC, or at
 * {@link dev.rollcall.conformance.explore.search.ClosedWorker}, which explores without it.
 */
package dev.rollcall.conformance.explore.search;
