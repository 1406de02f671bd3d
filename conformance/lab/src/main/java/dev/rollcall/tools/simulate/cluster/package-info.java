/**
 * A virtual cluster of production members, with simulated clocks, threads, links and applications, and the checks of
 * its state. It can inject faults, but the caller decides when they begin and end. Start with
 * {@link dev.rollcall.tools.simulate.cluster.Fleet}.
 */
package dev.rollcall.tools.simulate.cluster;
