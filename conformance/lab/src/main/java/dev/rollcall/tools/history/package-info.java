/**
 * The one judge of whole members: scenarios, schedules, interleavings and real threads record the same events here.
 * Start with {@link dev.rollcall.tools.history.Guarantee}, which lists what is checked,
 * {@link dev.rollcall.tools.history.Application}, which records one member's calls and callbacks, and
 * {@link dev.rollcall.tools.history.HistoryChecker}, which has the rules.
 *
 * <p>Some guarantees have exceptions, such as an expired lease or a drain that has timed out. A simulation derives them
 * from its own clocks, faults and store, so that a faulty member cannot excuse a violation:
 *
 * <ul>
 *   <li>A lease expires by the last heartbeat that the store confirmed. Neither {@code leave()}, {@code close()} nor
 *       {@code leaseLost} excuses an overlap.
 *   <li>A drain or a start times out by the machine's clock.
 *   <li>A granted activation need not start if its epoch ended while an earlier callback was past its timeout.
 *   <li>A killed process may still run callbacks, but may start nothing once its loop has ended.
 *   <li>The refusal of a lock or a campaign needs a cause in the application's calls, the lease or the node's record.
 *   <li>A lock's {@code lost()} may be late while its process is paused or suspended.
 * </ul>
 *
 * <p>On real threads, the checks rely on the lease that the member reports.
 */
package dev.rollcall.tools.history;
