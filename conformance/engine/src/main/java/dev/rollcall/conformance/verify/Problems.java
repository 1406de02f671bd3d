package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.prove.report.GapReport;
import dev.rollcall.conformance.verify.Problem.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects the problems of a run, and decides when a fail-fast run knows their cause. An outdated file never ends a
 * run. A failed proof ends it only after TLC has searched the models for a trace. A divergence ends it only after the
 * first proof of an edited spec, since the spec may be the side that is wrong. Thread-safe.
 */
final class Problems {
  private final boolean failFast;
  private final Consumer<String> listener;
  private final List<Problem> all = new ArrayList<>();
  private boolean awaitsProof;
  private boolean areModelsChecked;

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

  synchronized void awaitProof(boolean isPending) {
    awaitsProof = isPending;
  }

  synchronized boolean awaitsProof() {
    return awaitsProof;
  }

  synchronized void modelsChecked() {
    areModelsChecked = true;
  }

  /** Returns whether any problem has the given kind, or one that precedes it in root-cause order. */
  synchronized boolean hasAnyUpTo(Kind kind) {
    return all.stream().anyMatch(problem -> problem.kind().compareTo(kind) <= 0);
  }

  /** Returns whether a fail-fast run has failed, and continues only to determine whether the spec is at fault. */
  synchronized boolean isFailingFast() {
    return failFast && hasAnyUpTo(Kind.UNTESTED);
  }

  /** Returns whether a fail-fast run knows the root cause and must skip all remaining checks. Stays true. */
  synchronized boolean shouldStop() {
    return isFailingFast()
        && (hasAnyUpTo(Kind.VIOLATED) || (hasAnyUpTo(Kind.UNPROVED) ? areModelsChecked : !awaitsProof));
  }

  /** Returns the problems in root-cause order. If TLC found a violation, advice to waive a proof is omitted. */
  synchronized List<Problem> all() {
    return all.stream().filter(problem -> !(problem.text().contains(GapReport.WAIVER) && hasAnyUpTo(Kind.VIOLATED)))
        .sorted(Comparator.comparing(Problem::kind)).toList();
  }
}
