/**
 * Distributed TLC: a server and its workers, connected by RMI. Like {@code engine}, on which it builds, it is loaded
 * with each copy of TLC. Start at {@link dev.rollcall.conformance.tlc.Distributed}.
 */
package dev.rollcall.conformance.tlc.distributed;
