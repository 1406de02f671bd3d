/**
 * The code that links against TLC, loaded anew with each isolated copy of it. Start at {@code TlcEngine}, and follow an
 * exhaustive search in {@code CheckJob}. {@code TlcHooks} has the patches to TLC; it and {@code TlcVersion} handle the
 * differences between TLC versions.
 */
package dev.rollcall.conformance.tlc.engine;
