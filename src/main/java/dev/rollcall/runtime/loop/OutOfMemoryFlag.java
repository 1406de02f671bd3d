package dev.rollcall.runtime.loop;

/** Remembers an {@code OutOfMemoryError} without allocating, so that it works on a full heap. Thread-safe. */
public final class OutOfMemoryFlag {
  private volatile boolean isSet;

  OutOfMemoryFlag() {
    // The first call resolves a class through the class loader, which allocates.
    note(new Throwable());
  }

  /** Sets the flag if the failure is for lack of memory. */
  public void note(Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      isSet = true;
    }
  }

  public boolean isSet() {
    return isSet;
  }

  /** Returns the flag, and clears it. Only the member's loop calls this. */
  public boolean take() {
    boolean wasSet = isSet;
    if (wasSet) {
      isSet = false;
    }
    return wasSet;
  }
}
