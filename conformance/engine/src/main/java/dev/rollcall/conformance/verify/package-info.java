/**
 * Verifies an implementation against a TLA+ specification in one run with one verdict. Start with
 * {@link dev.rollcall.conformance.verify.Verification#run}, which calls the stages in order.
 *
 * <p>This package has the supported types, and the stages that use them. The stages are built from four internal
 * packages. Each depends only on those before it:
 *
 * <ol>
 *   <li>{@code plan}: {@code Plan} decides what the run checks.
 *   <li>{@code jobs}: {@code JobScheduler}, {@code TraceReplays} and {@code Simulations} run the checks.
 *   <li>{@code evidence}: {@code EvidenceCheck} fails a run that checked too little.
 *   <li>{@code answer}: the run ends with a verdict, and the likeliest cause of its problems.
 * </ol>
 *
 * <p>A run of the quick set needs no current pins of larger models, because renewing those takes hours.
 */
package dev.rollcall.conformance.verify;
