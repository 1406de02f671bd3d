/**
 * Hosts actors: starts and stops those that are placed on this member, and serves the application's requests for them.
 * It never chooses a host; {@code runtime.placement} does. Start reading at {@code ActorPolicy}, which runs
 * transactions and callbacks on behalf of the ownership state machine.
 */
@NullMarked
package dev.rollcall.runtime.actors;

import org.jspecify.annotations.NullMarked;
