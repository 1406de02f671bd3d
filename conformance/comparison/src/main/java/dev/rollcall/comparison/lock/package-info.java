/** The child process that measures the locks of one product. Start with {@code LockTrial}. */
@NullMarked
package dev.rollcall.comparison.lock;

import org.jspecify.annotations.NullMarked;
