/**
 * Decides whether the log of a real run is a behaviour of a spec, and explains a rejection. Start at
 * {@link dev.rollcall.conformance.validate.TraceValidator}.
 *
 * <p>The validator searches the spec for the steps that the log omits. Combining those steps with the logged actions by
 * hand would add assumptions that nothing checks.
 */
package dev.rollcall.conformance.validate;
