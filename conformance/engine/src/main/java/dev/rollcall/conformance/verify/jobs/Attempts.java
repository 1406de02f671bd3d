package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Decides what follows from a write to the inputs of a run. An edit fails the run. If the files have their old
 * contents, a check may have read another version in between, so the run is repeated. It is repeated only once, because
 * a run that writes an input itself would do so every time. Stateless.
 */
public final class Attempts {
  private Attempts() {}

  /** One execution of a run's checks. */
  public interface Attempt {
    /** Runs the checks, and returns the modification of the inputs that invalidates their results, if any. */
    Optional<Modification> execute() throws IOException, InterruptedException;

    /** Returns the verdict, which must report the given problem. Called only on the last attempt. */
    Verdict conclude(Optional<Problem> inconsistency) throws IOException;
  }

  /** Creates an attempt that has no results, and watches the inputs from now on. */
  public interface Factory {
    Attempt create() throws IOException;
  }

  /**
   * @param files the inputs that were written; empty if only their contents reveal the edit
   * @param isEdit whether the contents now differ from those at the start
   */
  public record Modification(List<Path> files, boolean isEdit) {
    private Problem problem() {
      String names = TextLayout.joinFirst(files.stream().map(Path::toString).toList(), 3);
      return Problem.Kind.INCONSISTENT.of("", isEdit
          ? "the spec or its traces were edited during this run, so no version of them is verified as a whole; "
              + "run it again" + (files.isEmpty() ? "" : ". Modified: " + names)
          : "an input was written during this run, and again when the run was repeated: " + names + ". If your "
              + "program or a stage writes an input, do that before the run, or only if the contents differ");
    }
  }

  /** Executes one attempt or two, and returns the verdict of the last. */
  public static Verdict run(Factory attempts) throws IOException, InterruptedException {
    Attempt attempt = attempts.create();
    Optional<Modification> modification = attempt.execute();
    if (modification.isPresent() && !modification.get().isEdit()) {
      attempt = attempts.create();
      modification = attempt.execute();
    }
    return attempt.conclude(modification.map(Modification::problem));
  }
}
