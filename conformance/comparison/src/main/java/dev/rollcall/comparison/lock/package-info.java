/** The process that measures the locks of one product. */
@NullMarked
package dev.rollcall.comparison.lock;

import org.jspecify.annotations.NullMarked;
