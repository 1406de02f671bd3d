package dev.rollcall.conformance.tlc;

/**
 * Options for random walks. Each step first picks an enabled action name and then one of its successors, so actions
 * with few successors are not starved. The same options and spec give the same traces.
 *
 * @param seed the random seed
 * @param count the number of traces
 * @param length the maximum number of steps per trace; a trace ends early if no action is enabled
 */
public record WalkOptions(long seed, int count, int length) {
  public WalkOptions {
    if (count < 1 || length < 0) {
      throw new IllegalArgumentException("need count >= 1 and length >= 0: " + count + ", " + length);
    }
  }
}
