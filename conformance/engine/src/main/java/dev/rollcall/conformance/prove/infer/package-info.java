/** Searches for the invariants that a proof lacks, and then proves them. Start at {@code Inferrer}. */
package dev.rollcall.conformance.prove.infer;
