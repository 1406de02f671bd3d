/**
 * The member that runs by itself. It drives the steps of the protocol with clocks, watches and a thread. Applications
 * start with {@link dev.rollcall.ClusterMember}.
 *
 * <p>This package connects the tasks in the packages below it. They decide only when to try a step. The guards in
 * {@code dev.rollcall.protocol} decide what a member may do, in transactions of the store.
 *
 * <p>None of these packages but {@code probe} is API, and the module exports no other. A simulation may drive
 * {@link dev.rollcall.runtime.MemberDriver} without threads, but the package may change in any release.
 */
@NullMarked
package dev.rollcall.runtime;

import org.jspecify.annotations.NullMarked;
