package dev.rollcall.tools.verify;

import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Shell;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for checking an external program instead of Rollcall's implementation. */
final class ExecOptions {
  static final String EXIT_CODES = "With --exec, 2 also means that the program crashed, hung or broke the protocol.";
  private static final String TIMEOUT = "--exec-timeout";

  @Option(names = "--exec", paramLabel = "COMMAND",
      description = "Check this program, in any language, as the implementation. See "
          + "docs/traces-and-ports.md. COMMAND is split at white space; single or double quotes keep a word "
          + "together. No shell is involved.")
  private String command;

  @Option(names = TIMEOUT, paramLabel = "TIME", defaultValue = "30s",
      description = "Time limit for each response of the program (default: ${DEFAULT-VALUE}). The limit for the first "
          + "response includes the program's startup.")
  @Range("100ms..24h")
  private Duration timeout;

  @Option(names = "--strict-choices",
      description = "When exploring, require the program to make the requested choice inside an action. By default, it "
          + "may make any choice that the specification allows.")
  boolean strictChoices;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec mixee;

  boolean isGiven() {
    return command != null;
  }

  String program() {
    return command;
  }

  /** Rejects the options that a replay of traces would ignore. */
  void refuseUnusedInReplay() {
    if (!isGiven()) {
      Options.refuse(mixee, "without --exec", TIMEOUT);
    }
    Options.refuse(mixee, "in a replay, which always requests the trace's choices", "--strict-choices");
  }

  /** Returns a factory that runs the {@code --exec} program. Closing the factory terminates its child processes. */
  ChildProcess open(ChildProcess.Options subject) {
    return ChildProcess.factory(BadInputException.parsed("--exec", () -> Shell.split(command)),
        subject.withTimeout(timeout));
  }

  /** Formats the given options for a command line that reproduces this run. */
  String asArguments() {
    return Shell.option("--exec", command)
        + (Options.given(mixee, TIMEOUT) ? Shell.option(TIMEOUT, timeout.toMillis() + "ms") : "");
  }
}
