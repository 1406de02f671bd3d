/**
 * Turns findings and problems into what the user reads: the verdict, the likeliest cause of a failure, and what an edit
 * has changed. Nothing here fails a run.
 */
package dev.rollcall.conformance.verify.answer;
