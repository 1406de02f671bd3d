package dev.rollcall.tools.verify;

import picocli.CommandLine.Option;

/** The option {@code --without}, which removes one guard from the implementation to show what it prevents. */
public final class GuardOption {
  @Option(names = "--without", paramLabel = "ACTION.GUARD",
      description = "Remove this guard from the implementation, to see what it prevents. 'scripts/rollcall demo "
          + "--list' prints the guards.")
  public String without;

  /** Formats {@code --without} for a command line, or returns an empty string if it was not given. */
  public String asArguments() {
    return without == null ? "" : " --without " + without;
  }
}
