package dev.rollcall.conformance;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ChoiceCounts.Choice;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The assertion that a class does what its TLA+ specification says: it takes every transition of a model, and refuses
 * every other step.
 *
 * <pre>{@code
 * Conformance.check(Path.of("spec/FencedLock.tla"), Path.of("spec/FencedLock.cfg"), FencedLockSpec.class,
 * FencedLock::new); }</pre>
 *
 * Immutable; every {@code with…} method returns a changed copy.
 */
public final class Conformance {
  private static final int REPORT_EVERY_SECONDS = 10;

  private final TlcRun run;
  private final ExplorableSystem.Factory factory;
  private final ExploreOptions options;
  private final Set<String> rare;
  private final boolean everySuccessor;

  private Conformance(
      TlcRun run, ExplorableSystem.Factory factory, ExploreOptions options, Set<String> rare, boolean everySuccessor) {
    this.run = run;
    this.factory = factory;
    this.options = options;
    this.rare = rare;
    this.everySuccessor = everySuccessor;
  }

  /**
   * Checks a class and prints a line of figures.
   *
   * @param spec the root module, {@code Name.tla}
   * @param cfg the TLC configuration, which bounds the model
   * @param adapter the interface that names the actions and variables of the class
   * @param driven makes a new object of the class
   * @throws AssertionError if the class is not as specified, or the check does not show that it is; says how and where
   * @throws dev.rollcall.conformance.replay.UnreplayableTraceException if spec and adapter do not fit together
   */
  public static Exploration check(Path spec, Path cfg, Class<?> adapter, Supplier<?> driven) {
    return of(spec, cfg, adapter, driven).check();
  }

  /** The same check, to be changed before {@link #check()}. */
  public static Conformance of(Path spec, Path cfg, Class<?> adapter, Supplier<?> driven) {
    return of(spec, cfg, AnnotatedSystem.of(adapter, driven));
  }

  /** A check of an adapter that was written by hand, or made by {@link AnnotatedSystem}. */
  public static Conformance of(Path spec, Path cfg, ExplorableSystem.Factory factory) {
    TlcRun model = TlcRun.of(spec, cfg).withWorkers(1);
    TlcRun run = model.withProgress(progress -> {
      if (Math.round(progress.seconds()) % REPORT_EVERY_SECONDS == 0 && progress.seconds() > 1) {
        System.out.printf(Locale.ROOT, "%s: %,d states so far, %,d waiting; if this never ends, bound the model%n",
            model.rootModule(), progress.distinct(), progress.queued());
      }
    });
    return new Conformance(run, factory, ExploreOptions.ALL, Set.of(), false);
  }

  /** With changed settings of TLC. With one worker, the default, the way to a divergence is a shortest one. */
  public Conformance withTlc(UnaryOperator<TlcRun> change) {
    return new Conformance(change.apply(run), factory, options, rare, everySuccessor);
  }

  /** Explores the model without checking its properties, also beyond a state that violates one. */
  public Conformance withoutProperties() {
    return withTlc(TlcRun::withoutProperties);
  }

  /** Leaves out some checks. */
  public Conformance without(Check... checks) {
    return new Conformance(run, factory, options.without(checks), rare, everySuccessor);
  }

  /** The model need not take these actions. */
  public Conformance withRareActions(String... actions) {
    return new Conformance(run, factory, options, Set.of(actions), everySuccessor);
  }

  /** Requires the class to produce each of the states to which the spec lets a step lead. */
  public Conformance withEverySuccessor() {
    return new Conformance(run, factory, options, rare, true);
  }

  /** See {@link #check(Path, Path, Class, Supplier)}. */
  public Exploration check() {
    Exploration found = Explorer.run(run, factory, options);
    List<String> problems = found.passed() ? gaps(found) : List.of(failure(found));
    if (!problems.isEmpty()) {
      throw new AssertionError(run.rootModule() + ": " + String.join("\n", problems));
    }
    System.out.println(figures(found));
    found.tlc().warnings().forEach(warning -> System.out.println("warning: " + warning));
    return found;
  }

  private String failure(Exploration found) {
    if (found.divergence().isPresent()) {
      Divergence divergence = found.divergence().get();
      return "the class is not as specified.\n\n" + divergence.text("");
    }
    Outcome outcome = found.tlc().outcome();
    List<TraceState> steps = outcome instanceof Outcome.Violated violated ? violated.counterexample().steps()
        : outcome instanceof Outcome.SpecError error ? error.trace() : List.of();
    TraceHeader header = TraceHeader.of(run.rootModule(), "", "TLC", found.tlc().spec().variables());
    return "the model itself is at fault: " + ModelCheck.describe(outcome)
        + (steps.isEmpty() ? "" : "\n" + Counterexamples.text(new Trace(header, steps)));
  }

  /** Returns what the model did not try, so that its passing shows nothing of it. */
  private List<String> gaps(Exploration found) {
    List<String> gaps = new ArrayList<>();
    if (found.performed() == 0) {
      gaps.add("the model has no step, so it shows nothing; look at its CONSTANTS and CONSTRAINT");
      return gaps;
    }
    Set<String> never = found.tlc().coverage().stream().filter(action -> !action.anonymous()).map(ActionCount::action)
        .collect(Collectors.toCollection(TreeSet::new));
    never.removeAll(found.coverage().counts().keySet());
    never.removeAll(rare);
    if (!never.isEmpty()) {
      gaps.add("the class never takes " + String.join(", ", never)
          + ". Give the model larger bounds, or say withRareActions("
          + never.stream().map(action -> '"' + action + '"').collect(Collectors.joining(", ")) + ")");
    }
    found.coverage().refusals().missing(factory.refusalReasons()).stream()
        .filter(missing -> options.checks().contains(Check.REFUSAL))
        .forEach(
            missing -> gaps.add("the class never refused " + missing + ", so that refusal is untested"));
    if (everySuccessor) {
      found.choices().counts().values().stream().filter(choice -> choice.produced() < choice.allowed())
          .forEach(choice -> gaps.add("the class never did what the spec allows: " + choice.missed()));
    }
    return gaps;
  }

  private static String states(Exploration found) {
    long all = found.tlc().stats().distinct();
    return found.reached() == all
        ? String.format(Locale.ROOT, "%,d", all)
        : String.format(Locale.ROOT, "%,d of %,d", found.reached(), all);
  }

  private String figures(Exploration found) {
    StringBuilder text = new StringBuilder(String.format(Locale.ROOT,
        "%s conforms: %s states, %,d steps taken, %,d refused", run.rootModule(), states(found), found.performed(),
        found.coverage().refusals().total()));
    if (found.faults().total() > 0) {
      text.append(String.format(Locale.ROOT, ", %,d with a failing store", found.faults().total()));
    }
    if (found.walked().steps() > 0) {
      text.append(String.format(Locale.ROOT, ", %,d in %,d walks on live objects", found.walked().steps(),
          found.walked().walks()));
    } else if (!found.walked().notTaken().isEmpty()) {
      text.append(", no walks on live objects, as ").append(found.walked().notTaken());
    }
    for (Map.Entry<String, Choice> choice : found.choices().counts().entrySet()) {
      text.append(String.format(Locale.ROOT, "; %s ended in %,d of %,d allowed ways", choice.getKey(),
          choice.getValue().produced(), choice.getValue().allowed()));
    }
    return text.append(String.format(Locale.ROOT, "; %.1f s", found.tlc().stats().seconds())).toString();
  }
}
