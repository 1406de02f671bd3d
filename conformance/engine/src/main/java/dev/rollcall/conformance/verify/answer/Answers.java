package dev.rollcall.conformance.verify.answer;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.model.Claims;
import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.model.Pin;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.model.SpecVariables;
import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.report.Verdict.Answer;
import dev.rollcall.conformance.report.ViolatedProperty;
import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.verify.evidence.MissedWitnesses;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.jobs.Problem.Kind;
import dev.rollcall.conformance.verify.jobs.TraceRegression;
import dev.rollcall.conformance.verify.plan.SpecEdits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarizes a run's problems by describing their root cause, briefly enough to fit on a screen. Not thread-safe. */
public final class Answers {
  private static final int MAX_LINES = 25;
  /**
   * The summary of a failed proof may be longer than other summaries, because no stage results are printed above it.
   */
  private static final int MAX_LINES_OF_PROOF = 30;
  private static final int MIN_STEPS = 7;
  private static final int MAX_NAMES = 6;
  private static final String INDENT = "    ";
  public static final int WIDTH = 120;

  private final Path specDir;
  private final Manifest manifest;
  private final Manifest selected;
  /** The systems and models that the user named. */
  private final List<String> named;
  private final DefinitionEdits edits;
  /** The edits that change only an UNCHANGED clause. Adding a variable requires such an edit in most actions. */
  private final List<Change> adaptations;
  private final List<Change> decisions;
  private final String acceptCommand;
  private final BiFunction<String, String, Optional<String>> whereToEdit;

  /** @param whereToEdit returns the Java class, if it is known, given a system and one of its actions */
  public Answers(Scope scope, SpecEdits edited, String acceptCommand,
      BiFunction<String, String, Optional<String>> whereToEdit) {
    this.specDir = edited.specDir();
    this.manifest = scope.whole();
    this.selected = scope.selected();
    this.named = scope.names();
    this.edits = new DefinitionEdits(specDir);
    this.adaptations = edited.changes().stream().filter(edits::changesOnlyUnchanged).toList();
    this.decisions = edited.changes().stream().filter(change -> !adaptations.contains(change)).toList();
    this.acceptCommand = acceptCommand;
    this.whereToEdit = whereToEdit;
  }

  /** Describes the root cause. There must be at least one problem, and causes must precede their consequences. */
  public Answer of(List<Problem> problems, JobFindings found) throws IOException {
    Kind kind = problems.get(0).kind();
    if (kind == Kind.OUTDATED) {
      List<String> lines = new ArrayList<>(List.of(problems.stream().map(Problem::subject).anyMatch(Claims.FILE::equals)
          ? "Everything holds, but what is claimed changed." : "Everything holds, and the behaviour changed."));
      lines.addAll(behaviour(problems, found));
      lines.addAll(conformance(found));
      lines.add("To accept it: " + acceptCommand);
      return new Answer(sideOf(kind), String.join("\n", lines), "");
    } else if (kind.isMissingEvidence()) {
      return new Answer(sideOf(kind), String.join("\n", missingEvidence(problems, found)), "");
    }
    List<Problem> ofNamedModels = problems.stream()
        .filter(problem -> kind == Kind.VIOLATED && problem.kind() == kind && named.contains(problem.subject()))
        .toList();
    List<Problem> candidates = ofNamedModels.isEmpty() ? problems : ofNamedModels;
    Problem cause = candidates.get(0);
    Optional<Trace> trace = Optional.empty();
    for (Problem problem : candidates) {
      if (problem.kind() == kind && !problem.trace().isEmpty()) {
        Trace other = ItfReader.readAll(Path.of(problem.trace()));
        if (trace.isEmpty() || other.steps() < trace.get().steps()) {
          cause = problem;
          trace = Optional.of(other);
        }
      }
    }
    String verdict = openingOf(kind);
    List<String> text = cause.text().lines().toList();
    List<String> head = new ArrayList<>();
    List<String> body = text.subList(1, text.size());
    // How an infinite counterexample continues is its cause, so it is never shortened.
    List<String> ending = List.of();
    List<String> tail = new ArrayList<>(violatedProperty(cause, trace));
    if (trace.isPresent() && kind != Kind.UNPROVED) {
      head.addAll(wrapped(isUndeclaredRead(trace.get()) ? extraRoundTrip(trace.get())
          : verdict + headline(trace.get(), text.get(0))));
      head.addAll(consequences(cause, trace.get()));
      DivergenceCause atFault = DivergenceCause.ofSaved(trace.get(), modelOf(trace.get()));
      body = steps(trace.get(), variablesAtFault(trace.get(), atFault.guards()));
      head.addAll(suspectEdits(entryOf(trace.get()), trace));
      if (kind == Kind.VIOLATED) {
        ending = trace.get().header().notes().getOrDefault(Counterexamples.ENDING, "").indent(7).lines().toList();
      }
      int room = MAX_LINES - head.size() - tail.size() - Math.min(MIN_STEPS, body.size()) - 3;
      tail.addAll(kind == Kind.DIVERGED ? divergence(trace.get(), atFault, Math.max(2, room))
          : changedGuards(trace.get()));
      tail.add("Trace: " + cause.trace());
    } else {
      head.addAll(wrapped(verdict + text.get(0)));
      // After an edit during the run, the files no longer have the text in which the changes were found.
      tail.addAll(kind == Kind.INCONSISTENT ? List.of()
          : suspectEdits(manifest.entry(cause.subject()), Optional.empty()));
    }
    String subject = cause.subject();
    List<Problem> failures = problems.stream().filter(problem -> problem.kind() != Kind.OUTDATED).toList();
    List<String> others = failures.stream().map(Problem::subject)
        .filter(name -> !name.isEmpty() && !name.equals(subject)).distinct().toList();
    if (failures.size() > 1) {
      tail.add(cut("--details lists " + (failures.size() - 1) + " more"
          + (others.isEmpty() ? "." : "; also failing: " + joinFirst(others))));
    }
    head.addAll(abridged(body,
        Math.max(3, (kind == Kind.UNPROVED ? MAX_LINES_OF_PROOF : MAX_LINES) - head.size() - tail.size())));
    head.addAll(ending);
    head.addAll(tail);
    return new Answer(sideOf(kind), String.join("\n", head), cause.trace());
  }

  /**
   * Describes the root cause in full, for a run on a single module without a manifest. Returns no answer unless the
   * cause is a violation, a divergence or an edit during the run.
   */
  public static Answer ofModule(List<Problem> problems) throws IOException {
    if (problems.isEmpty()) {
      return Answer.NONE;
    }
    Problem cause = problems.get(0);
    return switch (cause.kind()) {
      case INCONSISTENT, VIOLATED -> answer(cause, cause.description());
      case DIVERGED -> answer(cause,
          ItfReader.readAll(Path.of(cause.trace())).header().notes().get("divergence") + "\nTrace: " + cause.trace());
      default -> Answer.NONE;
    };
  }

  private static Answer answer(Problem cause, String text) {
    return new Answer(sideOf(cause.kind()), openingOf(cause.kind()) + text, cause.trace());
  }

  /** Returns the {@link Answer#kind} for a root cause. */
  private static String sideOf(Kind kind) {
    return switch (kind) {
      case INCONSISTENT -> "inconsistent";
      case VIOLATED, UNPROVED, UNPROVABLE, MISCONFIGURED, WEAK_SPEC -> "specification";
      case DIVERGED, UNTESTED -> "implementation";
      case OUTDATED -> "changed";
    };
  }

  private static String openingOf(Kind kind) {
    return switch (kind) {
      case INCONSISTENT -> "";
      case DIVERGED -> "The implementation differs: ";
      default -> "The specification is wrong: ";
    };
  }

  private static String headline(Trace trace, String otherwise) {
    Map<String, String> notes = trace.header().notes();
    return isOnlyViolation(trace) ? notes.get("violations").split(":", 2)[0] + " is violated"
        : notes.getOrDefault("divergence", otherwise);
  }

  private static String extraRoundTrip(Trace trace) {
    return "The implementation takes an extra round trip: "
        + trace.header().notes().get("violations").split(": ", 2)[1];
  }

  private static boolean isUndeclaredRead(Trace trace) {
    return ReplayResult.Kind.UNDECLARED_READ.name().equals(trace.header().notes().get("kind"));
  }

  /** Says where the first property that the cause violates is defined, if the specification defines it. */
  private List<String> violatedProperty(Problem cause, Optional<Trace> trace) {
    // Several modules may define a name such as TypeOK. A failed simulation has no module of its own.
    List<String> modules = trace.flatMap(this::entryOf).or(() -> manifest.entry(cause.subject()))
        .map(entry -> List.of(entry.module()))
        .orElseGet(() -> selected.models().stream().map(Manifest.Model::module).distinct().toList());
    return ViolatedProperty.in(List.of(cause.text())).stream().findFirst()
        .flatMap(property -> PropertyComments.violationLine(property.name(), specDir, modules))
        .map(Answers::wrapped).orElse(List.of());
  }

  /** Says why the last step of a counterexample was enabled, if an edit has changed that. */
  private List<String> changedGuards(Trace trace) {
    Optional<Definition> added = ChangedGuards.newAction(trace, specDir, manifest, decisions);
    if (added.isPresent()) {
      return wrapped(ChangedGuards.describeNew(added.get(), trace));
    }
    return DivergenceCause.guardLines("Changed guard, true before step " + trace.steps(),
        ChangedGuards.ofLastStep(trace, specDir, manifest, decisions)).stream()
        .flatMap(line -> line.startsWith(INDENT) ? Stream.of(cut(line)) : wrapped(line).stream()).toList();
  }

  /** Names the properties that a diverging step violates, as the HTML report does, unless the headline names one. */
  private static List<String> consequences(Problem cause, Trace trace) {
    if (cause.kind() != Kind.DIVERGED || isOnlyViolation(trace) || isUndeclaredRead(trace)) {
      return List.of();
    }
    List<String> names = ViolatedProperty.in(List.of(cause.text())).stream().map(ViolatedProperty::name).toList();
    return names.isEmpty() ? List.of()
        : wrapped("After that step, the implementation violates " + joinFirst(names) + ".");
  }

  private static boolean isOnlyViolation(Trace trace) {
    return ReplayResult.Kind.INVARIANT_VIOLATED.name().equals(trace.header().notes().get("kind"));
  }

  /**
   * Lists all missing evidence without truncation, because the user would need another run to see each omitted item.
   * Items are grouped by the first line of their remedy. Further lines, such as manifest entries to paste, are shown
   * once per group.
   */
  private List<String> missingEvidence(List<Problem> problems, JobFindings found) throws IOException {
    Map<List<String>, List<List<String>>> byRemedy = new LinkedHashMap<>();
    for (Problem problem : problems) {
      if (problem.kind().isMissingEvidence()) {
        List<String> text = problem.text().lines().toList();
        byRemedy.computeIfAbsent(text.stream().skip(1).limit(1).toList(), _ -> new ArrayList<>()).add(text);
      }
    }
    List<String> lines = new ArrayList<>(List.of("Evidence is missing:"));
    for (List<List<String>> texts : byRemedy.values()) {
      texts.forEach(text -> lines.addAll(TextLayout.wrap("- " + text.get(0), WIDTH, "  ")));
      texts.stream().flatMap(text -> text.stream().skip(1)).distinct()
          .flatMap(line -> TextLayout.wrap(line, WIDTH - INDENT.length()).stream())
          .forEach(line -> lines.add(INDENT + line));
    }
    lines.addAll(suspectEdits(Optional.empty(), Optional.empty()));
    lines.addAll(conformance(found));
    return lines;
  }

  /** Names the models in which the implementation was explored and conforms, if there are any. */
  private static List<String> conformance(JobFindings found) {
    List<String> models = found.explorations().stream().filter(explored -> explored.row().passed())
        .map(explored -> explored.row().name()).toList();
    return models.isEmpty() ? List.of() : wrapped("The implementation conforms in " + joinFirst(models) + ".");
  }

  /** Lists the edits that can have caused a failure: all of them, unless the failing entry is known. */
  private List<String> suspectEdits(Optional<Manifest.Configured> entry, Optional<Trace> trace) throws IOException {
    if (entry.isEmpty()) {
      return changedDefinitions(Claims.changedConstants(specDir, selected.entries().toList()), _ -> true);
    }
    // A witness or a mutant records no constants, but may have the configuration of a model.
    List<Manifest.Configured> alike = manifest.entries().filter(each -> each.cfg().equals(entry.get().cfg())).toList();
    SuspectEdits suspects = new SuspectEdits(specDir, manifest, entry.get());
    return changedDefinitions(Claims.changedConstants(specDir, alike),
        trace.map(suspects::ofTrace).orElseGet(suspects::ofEntry));
  }

  /** Lists changed constants and edited definitions. Omits the source locations if there are many. */
  private List<String> changedDefinitions(List<String> constants, Predicate<Change> isListed) {
    List<Change> listed = decisions.stream().filter(isListed).toList();
    List<String> names = new ArrayList<>(constants);
    listed.forEach(change -> names.add(listed.size() <= MAX_NAMES ? change.text() : change.name()));
    List<String> lines = new ArrayList<>();
    if (!names.isEmpty()) {
      lines.addAll(wrapped("Changed definitions: " + String.join(", ", names)));
    }
    List<String> adapted = adaptations.stream().filter(isListed).map(Change::name).toList();
    if (!adapted.isEmpty()) {
      lines.add(cut("Changed only in UNCHANGED: " + TextLayout.joinFirst(adapted, 3)));
    }
    return lines;
  }

  private Optional<Manifest.Configured> entryOf(Trace trace) {
    return TraceRegression.entryOf(trace, manifest);
  }

  private Optional<TlcRun> modelOf(Trace trace) {
    return entryOf(trace).map(entry -> entry.runIn(specDir));
  }

  private Set<String> variablesAtFault(Trace trace, List<FalseConjunct> guards) {
    String property = trace.header().notes().get("violates");
    return modelOf(trace).filter(_ -> property != null).map(model -> SpecVariables.ofProperty(model, property))
        .orElseGet(() -> guards.stream().flatMap(guard -> guard.variables().stream()).collect(Collectors.toSet()));
  }

  /**
   * Formats each step as one line with the variables that it changes. The variables in {@code first} come first,
   * because long lines are truncated.
   */
  private List<String> steps(Trace trace, Set<String> first) {
    List<String> lines = new ArrayList<>();
    modelOf(trace).map(model -> Counterexamples.initialChoices(model, trace.states().get(0)))
        .filter(choices -> !choices.isEmpty()).ifPresent(choices -> lines.add(
            cut(String.format(Locale.ROOT, "%5d  %-34s %s", 0, TraceState.INIT, String.join(", ", choices)))));
    for (TraceState state : trace.states().subList(1, trace.states().size())) {
      lines.add(cut(String.format(Locale.ROOT, "%5d  %-34s %s", state.index(), state.step(),
          Difference.changes(trace.states().get(state.index() - 1).vars(), state.vars()).stream()
              .sorted(Comparator.comparing(change -> !first.contains(change.replaceFirst("(?s)\\W.*", ""))))
              .collect(Collectors.joining(", ")))));
    }
    Optional.ofNullable(trace.header().notes().get("tried")).ifPresent(step -> lines.add(cut("  try  " + step)));
    return lines;
  }

  /** Describes the implementation's missing guard or other mismatch, and names the Java class to edit. */
  private List<String> divergence(Trace trace, DivergenceCause cause, int room) {
    // For an undeclared read, the headline has all the details.
    String details = isUndeclaredRead(trace) ? "" : trace.header().notes().getOrDefault("details", "");
    List<String> lines = cause.guards().isEmpty() ? details.lines().filter(line -> !line.isBlank()).toList()
        : cause.guardLines().stream().map(Answers::cut).toList();
    List<String> shown = new ArrayList<>(lines.subList(0, lines.size() > room ? room - 1 : lines.size()));
    if (shown.size() < lines.size()) {
      shown.add("    ...");
    }
    manifest.entry(trace.header().model()).flatMap(this::systemOf)
        .flatMap(system -> cause.classLine(action -> whereToEdit.apply(system, action))).ifPresent(shown::add);
    return shown;
  }

  /** The entry of a guard trace is a mutant, which belongs to the system of the models with its module. */
  private Optional<String> systemOf(Manifest.Configured entry) {
    return entry instanceof Manifest.OfSystem declared ? Optional.of(declared.system())
        : manifest.models().stream().filter(model -> model.module().equals(entry.module()))
            .map(Manifest.Model::system).findFirst();
  }

  /**
   * Describes how the results differ from the baseline. Lists the changed claims in full, compares the total state and
   * transition counts of the changed models, and lists the changed witness traces.
   */
  public List<String> behaviour(List<Problem> outdated, JobFindings found) {
    List<String> names = outdated.stream().map(Problem::subject).distinct()
        .filter(subject -> !subject.equals(MissedWitnesses.SUBJECT)).toList();
    List<String> lines = changedClaims(outdated);
    // The changed claims already name the constants, and are followed by the edits that are no adaptations.
    lines.addAll(changedDefinitions(List.of(), lines.isEmpty() ? _ -> true : adaptations::contains));
    Map<String, long[]> actions = new TreeMap<>();
    long[] states = new long[2];
    long[] transitions = new long[2];
    List<String> models = new ArrayList<>();
    for (JobFindings.Model model : found.models()) {
      if (names.contains(model.row().name())) {
        List<Pin> both = List.of(manifest.model(model.row().name()).orElseThrow().pin(), model.pin());
        models.add(model.row().name() + (both.get(0).distinct() == 0 ? " (new)" : ""));
        for (int side : new int[] {0, 1}) {
          states[side] += both.get(side).distinct();
          transitions[side] += both.get(side).transitions()
              - both.get(side).duplicates().values().stream().mapToLong(Long::longValue).sum();
          both.get(side).distinctTransitions()
              .forEach((action, count) -> actions.computeIfAbsent(action, _ -> new long[2])[side] += count);
        }
      }
    }
    if (!models.isEmpty()) {
      lines.addAll(wrapped("Models: " + joinFirst(models)));
      lines.add(counts("states", states));
      lines.add(counts("transitions", transitions));
      // Sort by relative change in transition count, so that edited actions come first. The counts of other actions
      // merely scale with the number of states.
      List<String> rows = actions.entrySet().stream().filter(each -> each.getValue()[0] != each.getValue()[1])
          .sorted(Comparator.comparingDouble(each -> -Math.abs(Math.log(
              (each.getValue()[1] + 1.0) / (each.getValue()[0] + 1.0)))))
          .map(each -> counts("  " + each.getKey(), each.getValue())).toList();
      lines.addAll(rows.subList(0, Math.min(MAX_NAMES, rows.size())));
      if (rows.size() > MAX_NAMES) {
        lines.add("      and " + count(rows.size() - MAX_NAMES, "more action"));
      }
    }
    List<String> witnesses =
        names.stream().filter(name -> !name.equals(Claims.FILE) && manifest.model(name).isEmpty()).toList();
    if (!witnesses.isEmpty()) {
      lines.addAll(wrapped("Witness traces: " + joinFirst(witnesses)));
    }
    outdated.stream().filter(each -> each.subject().equals(MissedWitnesses.SUBJECT))
        .forEach(witness -> lines.addAll(wrapped(witness.text())));
    return lines;
  }

  /** Lists the changed claims, if any, and then the edits that explain them. */
  private List<String> changedClaims(List<Problem> outdated) {
    List<String> lines = new ArrayList<>();
    outdated.stream().filter(each -> each.subject().equals(Claims.FILE)).flatMap(each -> each.text().lines().limit(1))
        .map(claim -> edits.withoutTextOf(decisions, claim))
        .forEach(claim -> lines.addAll(TextLayout.wrap("Claim: " + claim, WIDTH - "FAIL ".length(), INDENT)));
    if (!lines.isEmpty()) {
      lines.addAll(edits.describe(decisions, selected));
    }
    return lines;
  }

  private static String counts(String what, long[] both) {
    return String.format(Locale.ROOT, "    %-32s %,10d -> %,d", what, both[0], both[1]);
  }

  public static String joinFirst(List<String> names) {
    return TextLayout.joinFirst(names, MAX_NAMES);
  }

  /** Shortens a text to {@code max} lines: one third from its start, and the rest from its end. */
  private static List<String> abridged(List<String> lines, int max) {
    if (lines.size() <= max) {
      return lines;
    }
    List<String> kept = new ArrayList<>(lines.subList(0, max / 3));
    kept.add("    ... " + count(lines.size() - max + 1, "line") + " left out");
    kept.addAll(lines.subList(lines.size() - (max - kept.size()), lines.size()));
    return kept;
  }

  private static List<String> wrapped(String text) {
    return abridged(TextLayout.wrap(text, WIDTH - "FAIL ".length()), MAX_NAMES);
  }

  private static String cut(String line) {
    return line.length() <= WIDTH ? line.stripTrailing() : line.substring(0, WIDTH - 3) + "...";
  }
}
