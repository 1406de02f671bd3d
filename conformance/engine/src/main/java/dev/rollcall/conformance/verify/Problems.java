package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.prove.report.GapReport;
import dev.rollcall.conformance.verify.Problem.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects the problems of a run, and stops a fail-fast run once the root cause is found. Missing evidence and
 * outdated generated files never stop the run, so that it reports all of them. After a failed proof, the run continues
 * until TLC has searched for a counterexample. If the code diverges from an edited spec, the spec may be at fault, so
 * the run waits for the first proof. Thread-safe.
 */
final class Problems {
  private final boolean failFast;
  private final Consumer<String> listener;
  private final List<Problem> all = new ArrayList<>();
  private boolean awaitsProof;
  private boolean areModelsChecked;
  private boolean isAborted;

  /** @param listener receives each problem as soon as it is found */
  Problems(boolean failFast, Consumer<String> listener) {
    this.failFast = failFast;
    this.listener = listener;
  }

  /** Adds a check's problems, unless the run is stopping: the failures of cancelled checks are meaningless. */
  synchronized void add(Collection<Problem> found) {
    if (!shouldStop()) {
      all.addAll(found);
      found.forEach(problem -> listener.accept(problem.text()));
    }
  }

  /** Adds a problem after which even a run without fail-fast stops. */
  synchronized void abort(Problem problem) {
    add(List.of(problem));
    isAborted = true;
  }

  synchronized boolean isAborted() {
    return isAborted;
  }

  synchronized void awaitProof(boolean isPending) {
    awaitsProof = isPending;
  }

  synchronized boolean awaitsProof() {
    return awaitsProof;
  }

  synchronized void modelsChecked() {
    areModelsChecked = true;
  }

  /**
   * Returns whether any problem has the given kind or an earlier one. Kinds are ordered from causes to consequences.
   */
  synchronized boolean hasAnyUpTo(Kind kind) {
    return all.stream().anyMatch(problem -> problem.kind().compareTo(kind) <= 0);
  }

  /** Returns whether a fail-fast run has failed, and continues only to determine whether the spec is at fault. */
  synchronized boolean isFailingFast() {
    return failFast && hasAnyUpTo(Kind.MISCONFIGURED);
  }

  /**
   * Returns whether the run has found the root cause and must skip all remaining checks. Once true, the result
   * never changes.
   */
  synchronized boolean shouldStop() {
    return isAborted || (isFailingFast()
        && (hasAnyUpTo(Kind.VIOLATED) || (hasAnyUpTo(Kind.UNPROVED) ? areModelsChecked : !awaitsProof)));
  }

  /**
   * Returns the problems, with likely root causes first. If TLC found a violation, omits any suggestion to leave a
   * property unproved.
   */
  synchronized List<Problem> all() {
    return all.stream().filter(problem -> !(problem.text().contains(GapReport.WAIVER) && hasAnyUpTo(Kind.VIOLATED)))
        .sorted(Comparator.comparing(Problem::kind)).toList();
  }
}
