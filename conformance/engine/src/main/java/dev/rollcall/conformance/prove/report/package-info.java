/** Presents counterexamples to induction as text and traces. The only class is {@code GapReport}. */
package dev.rollcall.conformance.prove.report;
