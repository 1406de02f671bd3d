/**
 * An implementation in any language, as a {@link dev.rollcall.conformance.exec.ChildProcess} that exchanges one JSON
 * object per line with the engine.
 */
package dev.rollcall.conformance.exec;
