package dev.rollcall.conformance.exec;

import dev.rollcall.conformance.replay.UnreplayableTraceException;

/**
 * The child process failed to start, exited, timed out or violated the protocol, and is no longer running. The message
 * contains the request and the tail of the child's standard error.
 */
public final class ChildProcessException extends UnreplayableTraceException {
  private static final long serialVersionUID = 1L;

  ChildProcessException(String message) {
    super(message);
  }
}
