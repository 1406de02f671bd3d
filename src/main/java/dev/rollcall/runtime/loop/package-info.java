/** The event loop, clock and callback supervisor of members and observers. Start with {@code MemberThread}. */
@NullMarked
package dev.rollcall.runtime.loop;

import org.jspecify.annotations.NullMarked;
