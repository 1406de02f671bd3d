/**
 * Places, starts, stops and moves actors. Start reading at {@code ActorPolicy}, which runs the transactions and
 * callbacks that the ownership state machine requests.
 */
@NullMarked
package dev.rollcall.runtime.actors;

import org.jspecify.annotations.NullMarked;
