package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.jobs.Problem.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Collects the problems of a run, and is the only class that decides which checks still run after a problem.
 *
 * <p>A fail-fast run stops once the root cause is found. Outdated generated files, and missing evidence that only the
 * explorations and later checks can find, do not stop the run, so that it reports all of them. After a failed proof,
 * the run continues until TLC has searched for a counterexample. Thread-safe.
 */
public final class Problems {
  /** The kinds of work that an earlier problem may cause to be skipped, even though the run continues. */
  public enum Activity {
    /** Model checking, which continues after a failed proof. */
    SEARCH_FOR_VIOLATION,
    /** A check that only a fail-fast run skips. */
    OTHER_CHECK,
    /** A simulation. Skipped after a failure of the checks that it builds on. */
    SIMULATION,
    /**
     * The check that every action and mutant was exercised. Skipped after a failure, which leaves the coverage
     * incomplete.
     */
    COVERAGE,
    /**
     * The check that each guard and theorem has evidence. Skipped if a check that could have provided it did not pass.
     */
    EVIDENCE
  }

  private final boolean failFast;
  private final Consumer<String> listener;
  private final List<Problem> all = new ArrayList<>();
  private Consumer<String> causeListener = text -> {};
  private boolean expectsOutdatedFiles;
  private boolean areModelsChecked;
  private boolean isAborted;
  private boolean isCutShort;
  private boolean isCancelled;

  /** @param listener receives each problem as soon as it is found */
  public Problems(boolean failFast, Consumer<String> listener) {
    this.failFast = failFast;
    this.listener = listener;
  }

  public synchronized void onLikelyCause(Consumer<String> receiver) {
    causeListener = receiver;
  }

  /** Prepares a run that rewrites the generated files. The listener then does not receive the outdated ones. */
  public synchronized void expectOutdatedFiles() {
    expectsOutdatedFiles = true;
  }

  private synchronized boolean isExpected(Problem problem) {
    return expectsOutdatedFiles && problem.kind() == Kind.OUTDATED;
  }

  /**
   * Adds a check's problems, unless the run is stopping: the failures of cancelled checks are meaningless. A problem
   * that was found ahead of its stage is added only once.
   */
  public synchronized void add(Collection<Problem> found) {
    if (!shouldStop()) {
      found.stream().filter(problem -> !all.contains(problem)).forEach(this::report);
    }
  }

  /**
   * Adds missing evidence that is known before the costly checks. Each problem is announced at once, and a fail-fast
   * run ends if there is any.
   */
  public synchronized void addEarly(Collection<Problem> missing) {
    if (!shouldStop() && !missing.isEmpty()) {
      missing.forEach(problem -> report(problem, true));
      stopIfFailFast();
    }
  }

  private synchronized void report(Problem problem) {
    report(problem, problem.kind() != Kind.OUTDATED && !hasAnyUpTo(problem.kind()));
  }

  private synchronized void report(Problem problem, boolean isAnnounced) {
    if (!isExpected(problem)) {
      listener.accept(problem.text());
    }
    if (isAnnounced) {
      causeListener.accept(problem.text());
    }
    all.add(problem);
  }

  public void add(Problem problem) {
    add(List.of(problem));
  }

  /** Adds a problem after which even a run without fail-fast stops. */
  public synchronized void abort(Problem problem) {
    add(problem);
    isAborted = true;
  }

  /** Stops a run whose inputs were modified, unless it is already stopping. It may start again, so this is silent. */
  public synchronized void cancel() {
    isCancelled |= !shouldStop();
  }

  public synchronized boolean isCancelled() {
    return isCancelled;
  }

  /** Fails a cancelled run that does not start again. */
  public synchronized void failCancelled(Problem problem) {
    report(problem);
  }

  /** Ends a fail-fast run if it has any failure, including missing evidence, which normally does not stop it. */
  public synchronized void stopIfFailFast() {
    isCutShort = failFast && hasAnyUpTo(Kind.UNTESTED);
  }

  public synchronized void modelsChecked() {
    areModelsChecked = true;
  }

  /**
   * Returns whether any problem has the given kind or an earlier one. Kinds are ordered from causes to consequences.
   */
  private boolean hasAnyUpTo(Kind kind) {
    return all.stream().anyMatch(problem -> problem.kind().compareTo(kind) <= 0);
  }

  /** Returns whether a fail-fast run has failed, and continues only to determine whether the spec is at fault. */
  private boolean isFailingFast() {
    return failFast && hasAnyUpTo(Kind.MISCONFIGURED);
  }

  /**
   * Returns whether the run has found the root cause or is cancelled, and must skip all remaining checks. Once true,
   * the result never changes.
   */
  private synchronized boolean shouldStop() {
    return isCancelled || isAborted || isCutShort || (isFailingFast()
        && (hasAnyUpTo(Kind.VIOLATED) || !hasAnyUpTo(Kind.UNPROVABLE) || areModelsChecked));
  }

  /**
   * Returns whether the run ends without waiting for its running jobs. A cancelled run waits, because they write to the
   * same files as its next attempt.
   */
  public synchronized boolean abandonsJobs() {
    return !isCancelled && shouldStop();
  }

  /** Returns the verdict's note on a run that has stopped, or empty if it has not. */
  public synchronized Optional<Verdict.NotRun> whyStopped() {
    if (isCancelled) {
      return Optional.of(new Verdict.NotRun("the rest", "its inputs were modified"));
    }
    String why = isAborted ? "it needs an implementation of every action and variable"
        : "the first problem ended the run; --no-fail-fast continues";
    return shouldStop() ? Optional.of(new Verdict.NotRun("the rest", why)) : Optional.empty();
  }

  /** Returns whether work of this kind may start. It never may once the run has stopped. */
  public synchronized boolean allows(Activity activity) {
    return !shouldStop() && switch (activity) {
      case SEARCH_FOR_VIOLATION -> true;
      case OTHER_CHECK -> !isFailingFast();
      case SIMULATION, COVERAGE -> !hasAnyUpTo(Kind.DIVERGED);
      case EVIDENCE -> !hasAnyUpTo(Kind.MISCONFIGURED);
    };
  }

  /** Returns whether every check so far has passed, although generated files may be outdated. */
  public synchronized boolean everythingHolds() {
    return !isCancelled && !hasAnyUpTo(Kind.UNTESTED);
  }

  /**
   * Returns the problems, with likely root causes first. If TLC found a violation, omits the problems that suggest
   * leaving a property to TLC instead of proving it.
   */
  public synchronized List<Problem> all() {
    return all.stream().filter(problem -> !(problem.kind() == Kind.UNPROVABLE && hasAnyUpTo(Kind.VIOLATED)))
        .sorted(Comparator.comparing(Problem::kind)).toList();
  }

  /** Like {@link #all}, but without the outdated files of a run that {@linkplain #expectOutdatedFiles expects} them. */
  public synchronized List<Problem> unexpected() {
    return all().stream().filter(problem -> !isExpected(problem)).toList();
  }
}
