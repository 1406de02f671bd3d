/** Places, starts, stops and moves actors. They are one policy of the ownership machine. */
@NullMarked
package dev.rollcall.runtime.actors;

import org.jspecify.annotations.NullMarked;
