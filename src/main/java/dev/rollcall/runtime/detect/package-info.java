/**
 * Failure detection: which heartbeats a member watches, which peers it reaches, and when it suspects and fails a node.
 */
@NullMarked
package dev.rollcall.runtime.detect;

import org.jspecify.annotations.NullMarked;
