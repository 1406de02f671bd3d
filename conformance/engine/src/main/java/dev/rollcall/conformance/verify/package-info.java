/**
 * Verifies an implementation against a TLA+ specification in one run with one verdict. Start with
 * {@link dev.rollcall.conformance.verify.Verification#run}, which calls the stages in order.
 *
 * <p>A run also fails if its evidence is too weak. {@code EvidenceCheck} has the rules for mutants, actions and
 * refusals, {@code ActionEvidence} for the kinds of check that each action needs, and {@code EffectFindings} for
 * writes. A run of the quick set needs no current pins of larger models, because renewing those takes hours.
 */
package dev.rollcall.conformance.verify;
