package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.replay.UnreplayableTraceException;

/**
 * Thrown if the annotations are invalid or do not match their class. The message names each affected member and the
 * fix. It does not indicate a bug in the implementation.
 */
public final class BadAdapterException extends UnreplayableTraceException {
  private static final long serialVersionUID = 1L;

  BadAdapterException(String message) {
    super(message);
  }
}
