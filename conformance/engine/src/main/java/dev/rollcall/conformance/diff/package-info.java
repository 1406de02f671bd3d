/** Reports the effects of a spec change on its models and the implementation. Start with {@code SpecComparison}. */
package dev.rollcall.conformance.diff;
