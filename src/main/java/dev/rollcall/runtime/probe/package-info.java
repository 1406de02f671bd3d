/**
 * Probes over TCP, with one connection for each probe and one thread for all of them. docs/reference/formats.md shows the frames
 * byte for byte, and says what their MAC protects against.
 */
@NullMarked
package dev.rollcall.runtime.probe;

import org.jspecify.annotations.NullMarked;
