package dev.rollcall.tools.verify;

import picocli.CommandLine.Option;

/** A guard that production does without, to show what it is for. */
public final class GuardOption {
  @Option(names = "--without", paramLabel = "ACTION.GUARD",
      description = "Remove this guard from the implementation, to see what it prevents. scripts/rollcall demo "
          + "--list prints the guards.")
  public String without;

  /** Returns the option as given; empty if it was not. */
  public String repeated() {
    return without == null ? "" : " --without " + without;
  }
}
