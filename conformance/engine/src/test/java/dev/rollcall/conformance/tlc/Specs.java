package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.Outcome.Violated;
import java.nio.file.Path;

/** Creates runs of the small test specs, and unwraps their outcomes. */
final class Specs {
  static final Path DIRECTORY = Path.of("src/test/resources/tlc");

  private Specs() {}

  static TlcRun run(String module, String config) {
    return TlcRun.of(DIRECTORY, module, DIRECTORY.resolve(config + ".cfg")).withWorkers(1);
  }

  static TlcRun lock(String config) {
    return run("Lock", "Lock" + config);
  }

  static TlcRun counter(String config) {
    return run("Counter", "Counter" + config);
  }

  static Violated violated(CheckResult result) {
    if (result.outcome() instanceof Violated violated) {
      return violated;
    }
    throw new AssertionError("expected a violation: " + result.outcome() + "\n" + result.rawOutput());
  }

  /** Returns whether another TLC has refused the run with this text. It is never true of the bundled TLC. */
  static boolean isRefusedByOtherTlc(CheckResult result, String text) {
    return !IsolatedLoader.isBundled() && result.outcome() instanceof SpecError error && error.message().contains(text);
  }

  static SpecError error(CheckResult result) {
    if (result.outcome() instanceof SpecError error) {
      return error;
    }
    throw new AssertionError("expected an error: " + result.outcome() + "\n" + result.rawOutput());
  }
}
