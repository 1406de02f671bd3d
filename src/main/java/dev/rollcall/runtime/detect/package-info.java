/** Heartbeat monitoring, peer reachability and failure votes. Start with {@code FailureDetection}. */
@NullMarked
package dev.rollcall.runtime.detect;

import org.jspecify.annotations.NullMarked;
