/**
 * Distributed TLC: a server and its workers, connected by RMI. This package builds on {@code engine}, and both are
 * reloaded with each copy of TLC. Start at {@link dev.rollcall.conformance.tlc.Distributed}.
 */
package dev.rollcall.conformance.tlc.distributed;
