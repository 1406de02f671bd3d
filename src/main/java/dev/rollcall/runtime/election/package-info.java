/** Named elections and locks. Start with {@code ElectionPolicy}, which serves the ownership machine. */
@NullMarked
package dev.rollcall.runtime.election;

import org.jspecify.annotations.NullMarked;
