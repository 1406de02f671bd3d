/**
 * Places, starts, stops and moves actors. Start reading at {@code ActorPolicy}, which runs transactions and callbacks
 * on behalf of the ownership state machine.
 */
@NullMarked
package dev.rollcall.runtime.actors;

import org.jspecify.annotations.NullMarked;
