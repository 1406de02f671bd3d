package dev.rollcall.conformance.explore;

/** The checks that exploration can run on an implementation. */
public enum Check {
  /** Each step that the spec enables is performed, and leads to a state that the spec allows. */
  TRANSITION("transitions"),
  /** Each step that the spec disables is refused and changes nothing. */
  REFUSAL("refusals"),
  /** The implementation's state outside the spec's variables does not depend on the path taken. */
  HIDDEN_STATE("hidden state"),
  /** A step with an unknown commit outcome takes effect exactly once, whether or not the commit was applied. */
  UNKNOWN_OUTCOME("unknown outcomes"),
  /**
   * A step with an unknown commit outcome takes effect exactly once, even if other processes take steps before the
   * outcome is resolved. Needs a hand-written {@link ExplorableSystem}.
   */
  LATE_SETTLEMENT("late settlements"),
  /**
   * The implementation also matches the spec on long walks through the state graph, during which its objects are never
   * copied or restored. Skipped with a VIEW, and above 100,000 states.
   */
  LIVE_WALK("live walks"),
  /** A step that fails on an injected store failure, at any of its store calls, changes nothing. */
  TORN_STEP("torn steps");

  private final String title;

  Check(String title) {
    this.title = title;
  }

  /** Returns the check's name in {@code verdict.json}. */
  public String title() {
    return title;
  }
}
