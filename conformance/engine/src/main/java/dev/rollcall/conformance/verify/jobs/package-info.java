/**
 * The jobs of a run, their results and problems, and the result cache. A job runs TLC or Z3, or replays traces. Start
 * with {@code SpecJobs}, which has the TLC jobs; {@code Problems} decides which jobs still run after a failure.
 */
package dev.rollcall.conformance.verify.jobs;
