/**
 * The code that links against TLC. It is reloaded with each isolated copy of TLC. Start at {@code TlcEngine}, and
 * follow an exhaustive search in {@code CheckJob}. {@code TlcHooks} contains the patches to TLC. Differences between
 * TLC versions are handled there and in {@code TlcVersion}.
 */
package dev.rollcall.conformance.tlc.engine;
