/** The state and step execution that all tasks of a member share. Start with {@code MemberTask}. */
@NullMarked
package dev.rollcall.runtime.core;

import org.jspecify.annotations.NullMarked;
