package dev.rollcall.runtime.loop;

/** Remembers an {@code OutOfMemoryError} without allocating, so that it works on a full heap. Thread-safe. */
public final class OutOfMemoryFlag {
  private boolean isSet;

  OutOfMemoryFlag() {
    // The first call resolves a class through the class loader, which allocates.
    note(new Throwable());
  }

  /** Sets the flag if the failure is for lack of memory. */
  public synchronized void note(Throwable failure) {
    isSet |= failure instanceof OutOfMemoryError;
  }

  public synchronized boolean isSet() {
    return isSet;
  }

  /** Returns the flag, and clears it. */
  public synchronized boolean take() {
    boolean wasSet = isSet;
    isSet = false;
    return wasSet;
  }
}
