package dev.rollcall.tools.interleave;

/** Makes the choices of one run. */
interface Chooser {
  /** Returns one of the options, from 0. */
  int choose(Point point);

  /**
   * A point at which a run can go on in several ways. Option 0 is the default: the oldest task, no fault, no more
   * calls. The calls follow, then the delays, the shortest first, and then faults and other tasks.
   *
   * @param calls how many options are calls of the application
   * @param delays how many let time pass
   * @param others how many options follow those
   */
  record Point(Kind kind, int calls, int delays, int others) {
    /** Where a point is. */
    enum Kind {
      /** Before the run. No option counts as a deviation. */
      SETUP,
      /** Nothing is left to do. A call here is no deviation. */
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
