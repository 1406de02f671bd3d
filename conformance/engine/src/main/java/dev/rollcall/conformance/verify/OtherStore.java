package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.replay.SystemUnderTest;
import java.util.Optional;

/**
 * An additional store on which traces are replayed, besides the store that exploration uses.
 *
 * @param name the display name
 * @param asking the command or options that enable the store; empty if it is always enabled
 * @param factory starts the implementation on the store; empty if the store is not enabled in this run
 * @param threads the number of concurrent replays, which may exceed the processor count for a remote store
 * @param replayCommand the command that replays a trace on the store, without the trace argument
 */
public record OtherStore(
    String name, String asking, Optional<SystemUnderTest.Factory> factory, int threads, String replayCommand) {
  /** Returns whether the store is optional, and enabled in this run. */
  boolean isRequested() {
    return !asking.isEmpty() && factory.isPresent();
  }
}
