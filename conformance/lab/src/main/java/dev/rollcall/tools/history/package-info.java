/**
 * The one judge of whole members: scenarios, schedules, interleavings and real threads record the same events here.
 * Start with {@link dev.rollcall.tools.history.Guarantee}, which lists what is checked,
 * {@link dev.rollcall.tools.history.Application}, which records one member's calls and callbacks, and
 * {@link dev.rollcall.tools.history.HistoryChecker}, which has the rules.
 *
 * <p>Some guarantees have exceptions, such as an expired lease or a drain that has timed out. A simulation derives them
 * from its own clocks, faults and store, so that a faulty member cannot excuse a violation.
 */
package dev.rollcall.tools.history;
