/** The tasks of a member's lifecycle: join, heartbeat, recover and leave. Start with {@code JoinTask}. */
@NullMarked
package dev.rollcall.runtime.membership;

import org.jspecify.annotations.NullMarked;
