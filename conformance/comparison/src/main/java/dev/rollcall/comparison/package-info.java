/** The command line of the comparison with Curator, etcd and a hand-written lease. */
@NullMarked
package dev.rollcall.comparison;

import org.jspecify.annotations.NullMarked;
