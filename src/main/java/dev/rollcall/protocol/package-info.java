/**
 * The membership protocol: one class for each action of the TLA+ module ClusterMembership, with the same name. An
 * action is one store transaction or one local step. It maps a process state to the next; the store, clock and
 * reachability are arguments. No action starts a thread, waits or retries. Start reading at
 * {@link dev.rollcall.protocol.ElectPrimary}, a typical action, and {@link dev.rollcall.protocol.ProtocolAction}, which
 * runs it.
 *
 * <p>Methods that use the store throw {@link dev.rollcall.store.StoreUnavailableException} if the store cannot be
 * reached, and {@link dev.rollcall.DamagedValueException} if a value cannot be read.
 */
@NullMarked
package dev.rollcall.protocol;

import org.jspecify.annotations.NullMarked;
