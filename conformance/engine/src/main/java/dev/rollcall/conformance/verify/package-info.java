/**
 * Verifies an implementation against a TLA+ specification in one run with one verdict. Start with
 * {@link dev.rollcall.conformance.verify.Verification#run}, which calls the stages in order.
 */
package dev.rollcall.conformance.verify;
