/**
 * Schedules of faults and requests: how they are generated, saved, run and shrunk. Start with
 * {@link dev.rollcall.tools.simulate.schedule.Simulation}, which runs one on a virtual cluster and checks the result.
 */
package dev.rollcall.tools.simulate.schedule;
