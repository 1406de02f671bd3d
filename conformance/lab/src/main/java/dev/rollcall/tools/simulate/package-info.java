/**
 * Deterministic simulation of whole clusters in virtual time, with injected crashes, pauses, store faults and
 * partitions. Start with {@link dev.rollcall.tools.simulate.Simulation}, which runs a schedule of faults on a {@link
 * dev.rollcall.tools.simulate.Fleet} of production members and checks the result.
 */
package dev.rollcall.tools.simulate;
