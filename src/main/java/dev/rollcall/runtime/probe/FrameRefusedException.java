package dev.rollcall.runtime.probe;

/**
 * Thrown for an invalid frame, whose connection must be dropped. It has no stack trace, because unauthenticated clients
 * can trigger it at any rate.
 */
final class FrameRefusedException extends Exception {
  private final ProbeRefusal reason;

  FrameRefusedException(ProbeRefusal reason) {
    super(reason.name(), null, false, false);
    this.reason = reason;
  }

  static void unless(boolean holds, ProbeRefusal reason) throws FrameRefusedException {
    if (!holds) {
      throw new FrameRefusedException(reason);
    }
  }

  ProbeRefusal reason() {
    return reason;
  }
}
