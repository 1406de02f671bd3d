/**
 * Peer probes over TCP, with one connection per probe and one thread for all of them. Start with
 * {@link dev.rollcall.runtime.probe.TcpProbes}. {@code docs/formats.md} specifies the frames.
 * {@link dev.rollcall.runtime.probe.ProbeSecret} says what their MAC protects against.
 */
@NullMarked
package dev.rollcall.runtime.probe;

import org.jspecify.annotations.NullMarked;
