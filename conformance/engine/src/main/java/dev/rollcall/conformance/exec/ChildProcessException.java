package dev.rollcall.conformance.exec;

import dev.rollcall.conformance.replay.UnreplayableTraceException;

/**
 * The child process could not be started, exited, did not answer in time, or broke the protocol. It has been ended. The
 * message has the request and the last of the child's standard error.
 */
public final class ChildProcessException extends UnreplayableTraceException {
  private static final long serialVersionUID = 1L;

  ChildProcessException(String message) {
    super(message);
  }
}
