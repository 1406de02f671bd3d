/**
 * Checks an implementation written in any language. It runs as a child process, and exchanges one JSON object per line
 * with the engine. Start at {@link dev.rollcall.conformance.exec.ChildProcess}.
 */
package dev.rollcall.conformance.exec;
