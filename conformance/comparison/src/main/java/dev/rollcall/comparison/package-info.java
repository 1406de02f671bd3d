/** Compares Rollcall with Curator, etcd and a hand-written lease. Start with {@code CompareCommand}. */
@NullMarked
package dev.rollcall.comparison;

import org.jspecify.annotations.NullMarked;
