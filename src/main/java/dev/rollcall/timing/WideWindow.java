package dev.rollcall.timing;

/** How many nodes a process monitors when it suspects that many nodes are dead. Stateless. */
public final class WideWindow {
  /** The number of nodes that it monitors at first. */
  public static final int INITIAL = 64;

  /** The factor by which that number grows per poll interval while most of the monitored nodes are dead. */
  public static final int GROWTH = 8;

  private WideWindow() {}

  /** Returns the number of polls until a process monitors this many consecutive dead nodes. */
  public static int pollsToCover(int dead) {
    int polls = 0;
    for (long watched = INITIAL; watched < dead; watched *= GROWTH) {
      polls++;
    }
    return polls;
  }
}
