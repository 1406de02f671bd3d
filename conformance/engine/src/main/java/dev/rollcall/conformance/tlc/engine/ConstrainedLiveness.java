package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Judges a liveness check that has passed under a constraint. TLC ignores the behaviours that leave a constraint. If
 * every fair behaviour does, then any temporal property passes, even {@code <>FALSE}.
 */
record ConstrainedLiveness(TlcRun run, LoadedSpec spec, Recorder recorder) {
  private static final List<String> FALSE = List.of("<>FALSE");

  /** Returns the outcome of a search that TLC has passed with these statistics. */
  Outcome outcome(RunStats stats, BooleanSupplier isStopped) throws IOException {
    List<String> constraints = Stream.concat(spec.constraints().stream(), spec.actionConstraints().stream()).toList();
    boolean isLeft = !constraints.isEmpty() && stats.generated() > stats.transitions() + stats.initial();
    if (!isLeft || !claimsLiveness()) {
      return new Outcome.Passed();
    }
    String bound = (constraints.size() == 1 ? "the constraint " : "the constraints ") + String.join(", ", constraints);
    recorder.enterPhase("searching for a fair behaviour within " + bound);
    Outcome ofFalse = Tlc.check(checkingFalse().withCancellation(isStopped)).outcome();
    if (ofFalse instanceof Outcome.Passed) {
      return run.atOrigin(LoadedSpec.errorAt(run, constraints::contains, "no fair behaviour stays within " + bound
          + ", so every temporal property would pass, even <>FALSE. Bound the model by guards in its actions instead"));
    } else if (ofFalse instanceof Outcome.Violated violated && violated.kind() == Outcome.Kind.TEMPORAL) {
      recorder.report(TlcMessage.warning("liveness holds only within " + bound + ". The temporal properties were not "
          + "checked on behaviours that go beyond. To check all, bound the model by guards in its actions instead"));
      return new Outcome.Passed();
    }
    return ofFalse;
  }

  /** A pass along given routes says nothing about other behaviours, and the check of {@code <>FALSE} is final. */
  private boolean claimsLiveness() {
    return !spec.tool().livenessIsTrue() && run.route().isEmpty() && run.routesAround().isEmpty()
        && !run.sets().equals(FALSE);
  }

  /** Returns a run of the same model that checks only {@code <>FALSE}, which each fair behaviour violates. */
  private TlcRun checkingFalse() throws IOException {
    Path config = Files.writeString(spec.scratch().resolve("False.cfg"),
        ConfigFile.read(run.configFile()).withoutSymmetry() + "PROPERTY " + RunSets.nameOf(0) + "\n");
    TlcRun again = TlcRun.of(run.specDir(), run.rootModule(), config).withSets(FALSE)
        .withWorkers(run.workers()).withLibrary(run.libraries().toArray(Path[]::new)).withDeadlockCheck(false);
    return run.overlayDir().map(again::withOverlay).orElse(again);
  }
}
