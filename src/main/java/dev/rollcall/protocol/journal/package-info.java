/**
 * The cluster's journal: every protocol transaction and its changes, in commit order. A transaction writes its own
 * event, so an event exists if and only if its transaction committed. Start reading at
 * {@link dev.rollcall.protocol.journal.Journal}; {@code docs/formats.md} describes the format.
 *
 * <p>An event records the transaction's actual writes. If it recorded only the action, validation would compare the
 * specification with itself.
 */
@NullMarked
package dev.rollcall.protocol.journal;

import org.jspecify.annotations.NullMarked;
