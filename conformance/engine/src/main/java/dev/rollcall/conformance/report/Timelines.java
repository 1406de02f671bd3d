package dev.rollcall.conformance.report;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Shortens the other mentions of a failure, so that a log has its timeline, the steps that lead to it, only once. */
public final class Timelines {
  /** The paragraph of a divergence report that names the step. */
  private static final Pattern DIVERGED = Pattern.compile("(?m)^DIVERGED .*(?:\n +\\S.*)*+");
  private static final Pattern COUNTEREXAMPLE = Pattern.compile(".*(is violated|no step is possible) after \\d");
  /** A line of an answer that shows a step of its trace, or stands for several. */
  private static final Pattern STEP = Pattern.compile(" *(\\d+|try)  \\S.*| +\\.\\.\\. .* left out");

  private Timelines() {}

  /** Returns the first line of a problem, and the step at which the implementation diverges, if it does. */
  public static String headline(String problem) {
    String first = problem.lines().findFirst().orElse("");
    return first + DIVERGED.matcher(problem.substring(first.length())).results().map(MatchResult::group).findFirst()
        .map(step -> "\n" + step).orElse("");
  }

  /** Returns only the headline of a problem that has a timeline. Any other problem stays whole. */
  static String omittedFrom(String problem, Verdict verdict) {
    return hasTimeline(problem, verdict) ? headline(problem) : problem;
  }

  private static boolean hasTimeline(String problem, Verdict verdict) {
    return DIVERGED.matcher(problem).find() || COUNTEREXAMPLE.matcher(problem).lookingAt()
        || verdict.isOfSimulation(problem);
  }

  /** Returns the verdict for a log that already has every problem in full. */
  public static Verdict omittedFromAnswer(Verdict verdict) {
    Verdict.Answer answer = verdict.answer();
    Set<String> printed = verdict.problems().stream().filter(problem -> hasTimeline(problem, verdict))
        .flatMap(String::lines).collect(Collectors.toSet());
    String text = answer.text().lines()
        .filter(line -> printed.isEmpty() || !(printed.contains(line) || STEP.matcher(line).matches()))
        .collect(Collectors.joining("\n"));
    return verdict.with(verdict.checkout(), new Verdict.Answer(answer.kind(), text, answer.trace()));
  }
}
