/**
 * Verifies an implementation against a TLA+ specification in one run with one verdict. Start with
 * {@link dev.rollcall.conformance.verify.Verification#run}, and with {@code CheckOrder}, which lists its steps.
 *
 * <p>This package has the entry points, and the stages that they use. Each stage has its parts in a subpackage, which
 * depends only on the earlier subpackages:
 *
 * <ol>
 *   <li>{@code Plan} decides what the run checks, with the parts in {@code plan}.
 *   <li>{@code JobScheduler}, {@code TraceReplays} and {@code Simulations} run the checks, with those in {@code jobs}.
 *   <li>{@code EvidenceCheck} and {@code GuardEvidence} fail a run that checked too little; see {@code evidence}.
 *   <li>{@code Verification} ends with the verdict and its likeliest cause, which {@code answer} builds.
 * </ol>
 */
package dev.rollcall.conformance.verify;
