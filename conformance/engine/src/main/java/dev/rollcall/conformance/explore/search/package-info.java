/**
 * Visits the states of a model, and runs the checks in each. Start at {@link
 * dev.rollcall.conformance.explore.search.TransitionWorker}, which checks the transitions that TLC reports, or at
 * {@link dev.rollcall.conformance.explore.search.ClosedWorker}, which explores without TLC.
 */
package dev.rollcall.conformance.explore.search;
