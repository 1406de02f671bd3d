/**
 * Runs a member: drives the protocol steps with clocks, watches and threads. Start with
 * {@link dev.rollcall.runtime.MemberDriver}, which connects the tasks of the subpackages, and which simulations run
 * without threads. The tasks decide only when to attempt a step. The guards in {@code dev.rollcall.protocol} decide, in
 * store transactions, whether it is allowed.
 *
 * <p>Only {@code probe} is exported. The other runtime packages may change in any release.
 */
@NullMarked
package dev.rollcall.runtime;

import org.jspecify.annotations.NullMarked;
