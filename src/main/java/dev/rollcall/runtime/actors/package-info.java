/** Places, starts, stops and moves actors. Start with {@code ActorPolicy}, which serves the ownership machine. */
@NullMarked
package dev.rollcall.runtime.actors;

import org.jspecify.annotations.NullMarked;
