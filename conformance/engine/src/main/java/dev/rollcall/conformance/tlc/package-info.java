/**
 * Runs the TLC model checker in this JVM, on any spec, and returns typed results. Start at
 * {@link dev.rollcall.conformance.tlc.Tlc}, or at {@link dev.rollcall.conformance.tlc.Distributed} for several
 * machines.
 *
 * <p>TLC keeps state in static fields and does not reset it. Each run therefore uses an isolated class loader for TLC
 * and for the sub-packages {@code engine} and {@code distributed}, the only code that links against TLC. This package
 * is loaded once and forms the boundary. TLC comes from the class path or from the jar that {@code TlcJar} selects;
 * {@code LinkCheck} rejects an incompatible jar.
 */
package dev.rollcall.conformance.tlc;
