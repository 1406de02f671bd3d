package dev.rollcall.tools.interleave;

/** Resolves the nondeterministic choices of one run: task order, application calls, delays and faults. */
interface Chooser {
  /** Returns the zero-based index of the chosen option. */
  int choose(Point point);

  /**
   * A point at which a run can continue in several ways. Option 0 is the default: run the oldest task, with no fault or
   * application call. The other options are numbered in this order: application calls, delays (shortest first), and
   * then faults and other tasks.
   *
   * @param calls the number of options that are application calls
   * @param delays the number of options that advance time
   * @param others the number of remaining options
   */
  record Point(Kind kind, int calls, int delays, int others) {
    enum Kind {
      /** The choice of the initial state, which never counts as a deviation from the default schedule. */
      SETUP,
      /** No task is pending, so an application call does not count as a deviation from the default schedule. */
      IDLE,
      BUSY
    }

    int options() {
      return 1 + calls + delays + others;
    }

    boolean isCall(int option) {
      return option > 0 && option <= calls;
    }

    /** Returns whether the option is a delay that outlasts the lease or the drain timeout. */
    boolean isStall(int option) {
      return option > calls + 1 && option <= calls + delays;
    }

    boolean isDeviation(int option) {
      return option > 0 && (kind == Kind.BUSY || (kind == Kind.IDLE && !isCall(option)));
    }
  }
}
