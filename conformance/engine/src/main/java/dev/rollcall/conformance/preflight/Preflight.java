package dev.rollcall.conformance.preflight;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.explore.ChoiceCounts.Choice;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.SpecInfo.ActionInfo;
import dev.rollcall.conformance.tlc.TlcRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A brief exploration of a specification for the author of an adapter. It reports the actions and variables, any
 * obstacle to conformance checking, and a skeleton of the adapter interface. Immutable.
 */
public final class Preflight {
  /** The minimum number of steps. It overrides the time limit, so even a busy machine explores small models fully. */
  private static final int MIN_STEPS = 1000;
  /** Extra time beyond the limit, for loading, the initial states and the minimum number of steps. */
  private static final Duration STARTUP = Duration.ofMinutes(1);

  private final String module;
  private final Exploration found;
  private final SpecSampler sampler;

  private Preflight(String module, Exploration found, SpecSampler sampler) {
    this.module = module;
    this.found = found;
    this.sampler = sampler;
  }

  /**
   * Samples a model without checking its properties. The time limit starts at the first step, after loading.
   *
   * @throws dev.rollcall.conformance.replay.UnreplayableTraceException if a step that changes a variable has no name
   */
  public static Preflight of(TlcRun run) {
    SpecSampler sampler = new SpecSampler();
    TlcRun limited = run.timeLimit().map(limit -> run.withTimeLimit(limit.plus(STARTUP))
        .withCancellation(() -> sampler.hasSampled(MIN_STEPS, limit) || run.cancelled().getAsBoolean())).orElse(run);
    Exploration found =
        Explorer.run(limited.withoutProperties(), sampler, ExploreOptions.ALL.withNotices(notice -> {}));
    sampler.close();
    return new Preflight(run.rootModule(), found, sampler);
  }

  /** Returns whether an implementation can be checked for conformance with this model. */
  public boolean fits() {
    return problem().isEmpty();
  }

  /** Returns why an implementation cannot be checked for conformance with this model; empty if it can. */
  public String problem() {
    Outcome outcome = found.tlc().outcome();
    if (found.divergence().isPresent()) {
      return "the engine does not understand this spec: " + found.divergence().get().text("");
    }
    boolean isCut = outcome instanceof Outcome.TimedOut || outcome instanceof Outcome.Cancelled
        || outcome.equals(Outcome.SpecError.STOPPED_EARLY);
    if (isCut && found.performed() == 0) {
      return isLoaded() ? "no step was taken within the time limit; raise it, or use smaller constants"
          : "the specification was still loading; raise the time limit, or check for constants that evaluate slowly";
    }
    return isCut || outcome instanceof Outcome.Passed ? "" : "the model has an error: " + ModelCheck.describe(outcome);
  }

  private boolean isLoaded() {
    return !found.tlc().spec().equals(SpecInfo.NONE);
  }

  /** Formats the actions and variables as tables. */
  public String text() {
    if (!isLoaded() && !fits()) {
      return problem() + "\n";
    }
    List<String> lines = new ArrayList<>();
    RunStats stats = found.tlc().stats();
    lines.add(String.format(Locale.ROOT, "%s: %,d initial, %s and %s in %.1f s%s", module,
        stats.initial(), count(stats.distinct(), "state"), count(found.performed(), "step"), stats.seconds(),
        found.tlc().passed() ? ", fully explored" : fits() ? ", partly explored" : ""));
    if (!fits()) {
      lines.add(problem());
    }
    TextTable actions = new TextTable().texts("action", "parameters", "");
    sampler.actions().forEach((name, params) -> actions.row(name, params.entrySet().stream()
        .map(param -> param.getKey() + " = " + param.getValue().examples()).collect(Collectors.joining("; ")),
        note(name)));
    namedActions().stream().map(ActionInfo::name).distinct()
        .filter(name -> !sampler.actions().containsKey(name)).forEach(name -> actions.row(name, "", "not taken yet"));
    TextTable variables = new TextTable().texts("variable", "Java type", "values");
    sampler.seen().forEach((name, samples) -> variables.row(name, samples.javaType(), samples.examples()));
    lines.add("");
    lines.addAll(actions.lines());
    lines.add("");
    lines.addAll(variables.lines());
    return String.join("\n", lines) + "\n";
  }

  /** Omits the steps without a name. They only stutter, so an adapter needs no method for them. */
  private List<ActionInfo> namedActions() {
    return found.tlc().spec().actions().stream().filter(action -> action.unnamedAt().isEmpty()).toList();
  }

  private String note(String action) {
    Map<String, Choice> choices = found.choices().counts();
    return choices.containsKey(action) ? "several successors: your class chooses" : "";
  }

  /** Returns the source code of an adapter interface for the user to complete. */
  public String adapter() {
    return new AdapterSource(module, sampler, namedActions(), found.choices().counts().keySet()).text();
  }
}
