/** Checks that the journal of a real run is a behaviour of the specification. Start with {@code ValidateCommand}. */
package dev.rollcall.tools.journal;
