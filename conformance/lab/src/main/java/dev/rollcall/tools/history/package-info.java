/**
 * Records the history of a test with complete members, and checks it against the guarantees. Scenarios, fault
 * schedules, interleavings and tests on real threads all record the same events, and share this checker.
 * Start with {@link dev.rollcall.tools.history.Guarantee}, which lists what is checked,
 * {@link dev.rollcall.tools.history.Application}, which records one member's calls and callbacks, and
 * {@link dev.rollcall.tools.history.HistoryChecker}, which has the rules.
 *
 * <p>Some guarantees have exceptions, such as an expired lease or a drain that has timed out. A simulation decides
 * whether an exception applies from its own clocks, faults and store. It does not ask the member, because a faulty
 * member could then hide a violation:
 *
 * <ul>
 *   <li>A lease's expiry is computed from the last heartbeat that the store confirmed. A call of {@code leave()},
 *       {@code close()} or {@code leaseLost} does not make overlapping roles acceptable.
 *   <li>The timeout of a drain or a start is measured on the simulated machine's clock.
 *   <li>A granted activation need not start if its epoch ended while an earlier callback was past its timeout.
 *   <li>A killed process may still run callbacks, but may start nothing once its loop has ended.
 *   <li>A lock or a campaign may be refused only if the application's calls, the lease or the node's record explain
 *       it.
 *   <li>A lock's {@code lost()} may be late while its process is paused or suspended.
 *   <li>So may {@code leaseLost}, and also during {@code close()}, or while another callback occupies the listener's
 *       executor. It is due when the lease ends on the monotonic clock.
 *   <li>A drain begins late if the member is waiting for the store. So once {@code drainTimeout} has passed since
 *       {@code leave()}, that leave may also give up work that starts later.
 *   <li>For ten seconds after a link breaks, a member may still count that peer towards its quorum. When it marks a
 *       node as failed, it may count the peer until a probe of it has failed.
 *   <li>Recovery may exceed its time bound while a member backs off, because its node has failed repeatedly or an actor
 *       has failed to start.
 *   <li>A process need not recover once another process has taken over its node id.
 * </ul>
 *
 * <p>On real threads, the checks rely on the lease that the member reports.
 */
package dev.rollcall.tools.history;
