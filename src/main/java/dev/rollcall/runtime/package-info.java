/**
 * Runs a member: drives the protocol steps with clocks, watches and threads. Start with
 * {@link dev.rollcall.runtime.MemberDriver}, which connects the tasks of the subpackages, and which simulations run
 * without threads. The tasks decide only when to attempt a step. The guards in {@code dev.rollcall.protocol} decide, in
 * store transactions, whether it is allowed.
 *
 * <p>A node's failure passes through these tasks:
 *
 * <ol>
 *   <li>The node's {@code HeartbeatTask} stops renewing its lease.
 *   <li>On another member, {@code FailureDetection} suspects the node, and later marks it as failed.
 *   <li>If the node was primary, {@code PrimaryElection} campaigns.
 *   <li>{@code FollowedProcesses} and {@code QueueVisit} take over the node's elections.
 *   <li>{@code ViewSync} adopts the new view.
 *   <li>The primary's {@code MigrationTask} moves the actors, and each new host's {@code ActivationTask} activates
 *       them.
 * </ol>
 *
 * <p>A <em>watch</em>, the store's notification that a key has changed, wakes these tasks. It can be lost, so they also
 * poll.
 *
 * <p>Only {@code probe} is exported. The other runtime packages may change in any release.
 */
@NullMarked
package dev.rollcall.runtime;

import org.jspecify.annotations.NullMarked;
