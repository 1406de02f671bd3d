/**
 * Turns the results and problems of a run into text for the user: the verdict, the likeliest cause of a failure, and
 * the effects of a spec edit. Nothing here fails a run. Start with {@code VerdictBuilder}; {@code Answers} explains a
 * failure.
 */
package dev.rollcall.conformance.verify.answer;
