/**
 * Decides whether the log of a real run is a behaviour of a spec, and explains a rejection. Start at
 * {@link dev.rollcall.conformance.validate.TraceValidator}.
 */
package dev.rollcall.conformance.validate;
