/**
 * Decides whether the log of a real run is a behaviour of a spec, and explains a rejection. Start at
 * {@link dev.rollcall.conformance.validate.TraceValidator}.
 *
 * <p>Unlogged steps are searched for, because actions composed by hand would be unchecked assumptions.
 */
package dev.rollcall.conformance.validate;
