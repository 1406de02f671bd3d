/**
 * Checks an implementation in any language, which exchanges one JSON object per line with the engine. Start at {@link
 * dev.rollcall.conformance.exec.ChildProcess}.
 */
package dev.rollcall.conformance.exec;
