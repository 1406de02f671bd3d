/** Checks that the engine supports a spec, and generates an adapter skeleton. Start with {@code Preflight}. */
package dev.rollcall.conformance.preflight;
