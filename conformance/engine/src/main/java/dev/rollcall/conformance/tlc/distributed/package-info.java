/**
 * Distributed TLC: a server and its workers, connected by RMI. This package builds on {@code engine}, and both are
 * reloaded with each copy of TLC. Start at {@link dev.rollcall.conformance.tlc.Distributed}.
 *
 * <p>TLC 2.18's own distributed mode can miss errors. Its workers evaluate properties only on steps to new states,
 * treat successors that they dropped as already seen, and lose states when they fail. Its server ignores ASSUME.
 */
package dev.rollcall.conformance.tlc.distributed;
