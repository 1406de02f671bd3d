/** The output of a run: progress, text summaries, the HTML report and CI formats. Start with {@code Verdict}. */
package dev.rollcall.conformance.report;
