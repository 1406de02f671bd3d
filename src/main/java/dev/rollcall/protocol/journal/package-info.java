/**
 * The journal of a cluster: every transaction of the protocol and its changes, in the order of the commits. A
 * transaction writes its own event, so an event exists exactly if its transaction was applied. {@code
 * docs/reference/formats.md} explains how to use it.
 */
@NullMarked
package dev.rollcall.protocol.journal;

import org.jspecify.annotations.NullMarked;
