/**
 * Translates a specification into proof obligations, and discharges them. The soundness of proofs depends on this
 * package. Start at {@link dev.rollcall.conformance.prove.translate.Encoding}.
 */
package dev.rollcall.conformance.prove.translate;
