/**
 * Checks an implementation against its TLA+ specification. Start at {@link dev.rollcall.conformance.Conformance}.
 *
 * <h2>Supported API</h2>
 *
 * <p>Programs may rely on the types below: those that the manual names, and those in their signatures. A nested type is
 * listed only if its enclosing type is not. <b>Every other type is internal</b>, even if it is public, and may change or
 * disappear in any release.
 *
 * <ul>
 * </ul>
 */
package dev.rollcall.conformance;
