/** Holds the state shared by a member's tasks, and runs their protocol steps. Start with {@code MemberTask}. */
@NullMarked
package dev.rollcall.runtime.core;

import org.jspecify.annotations.NullMarked;
