/** The tasks that drive a member's lifecycle: join, heartbeat, recover and leave. */
@NullMarked
package dev.rollcall.runtime.membership;

import org.jspecify.annotations.NullMarked;
