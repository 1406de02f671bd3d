package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.report.ReportPage;
import dev.rollcall.conformance.report.ReportPage.Comment;
import dev.rollcall.conformance.report.ReportPage.Excerpt;
import dev.rollcall.conformance.report.ReportPage.Guarantee;
import dev.rollcall.conformance.report.ReportPage.Guard;
import dev.rollcall.conformance.report.ReportPage.Track;
import dev.rollcall.conformance.report.ViolatedProperty;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Evaluator.Conjunct;
import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.tlc.Evaluator.TrueConjunct;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.SyntaxErrors;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Json;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.answer.ChangedGuards;
import dev.rollcall.conformance.verify.answer.PropertyComments;
import dev.rollcall.conformance.verify.jobs.CacheKeys;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import dev.rollcall.conformance.verify.jobs.WatchedInputs;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Builds the HTML report from the output files of a run, or from traces that the user names. Not thread-safe. */
public final class RunPage {
  /** Maximum size of a state graph in the report; larger graphs are unreadable. */
  private static final int MAX_STATES = 600;
  private static final String VERDICT = "verdict.json";

  private final Path specDir;
  private final Manifest manifest;
  private final Optional<TlcRun> own;
  private final SpecText text;
  private final ReportPage page;
  private final Function<TraceHeader, List<String>> remarks;
  private final List<String> failingModules = new ArrayList<>();
  private String brokenGuard = "";

  /**
   * @param specDir directory of the spec and its manifest
   * @param tracks how the variables of the spec are drawn
   * @param remarks explains the names in a trace
   */
  public RunPage(Path specDir, List<Track> tracks, Function<TraceHeader, List<String>> remarks) throws IOException {
    this.remarks = remarks;
    this.specDir = specDir;
    this.manifest = Manifest.readIgnoringUnlisted(specDir);
    this.own = Optional.empty();
    try (Stream<Path> files = Files.list(specDir)) {
      this.text = new SpecText(files.filter(file -> file.toString().endsWith(".tla")).sorted().toList());
    }
    this.page = new ReportPage(tracks);
  }

  /** Creates an HTML report for traces of a single model, without a manifest. The report shows all variables. */
  public RunPage(TlcRun model) {
    this.remarks = header -> List.of();
    this.specDir = model.specDir();
    this.manifest = Manifest.EMPTY;
    this.own = Optional.of(model);
    List<Path> modules = ModuleFiles.of(specDir, model.rootModule());
    // Warn about a file that contains no module. The page only quotes the files, so TLC may never report it.
    modules.stream().flatMap(module -> SyntaxErrors.withoutModule(module).stream())
        .forEach(error -> model.messages().accept(TlcMessage.warning(error.message())));
    this.text = new SpecText(modules);
    this.page = new ReportPage(List.of());
  }

  /**
   * Adds the verdict, failures, witnesses and state graphs of a run.
   *
   * @param tracesDir directory of the committed witness traces
   * @param outDir the run's output directory
   */
  public void addRun(Path tracesDir, Path outDir) throws IOException {
    RunFiles files = new RunFiles(specDir, tracesDir, outDir);
    JsonNode verdict = addVerdict(page, outDir);
    page.put("comments", PropertyComments.of(verdict, specDir, this::moduleOf));
    List<String> names = verdict.path("scope").path("names").valueStream().map(Json::text).toList();
    Manifest selected = Scope.of(names, manifest, specDir).selected();
    if (verdict.get("verified").asBoolean(false)) {
      WatchedInputs inputs = new WatchedInputs(files);
      inputs.watchFilesOf(selected);
      addGraphs(selected, new ResultCache(files.cacheDir(), false, inputs::areUnmodified));
    } else {
      // Ignore failure traces that earlier runs left behind.
      Instant begun =
          endOfRun(outDir).minus(Duration.ofMillis((long) (1000 * verdict.get("seconds").asDouble(0)) + 1000));
      addFailures(files.failuresDir(), begun);
      addFailures(files.counterexamplesDir(), begun);
      addViolated(verdict, selected);
      page.put("selectedProperties",
          selected.models().stream().flatMap(model -> model.config(specDir).properties().stream()).distinct().toList());
    }
    for (Manifest.Witness witness : selected.witnesses()) {
      Path trace = files.witnesses().file(witness);
      if (Files.isRegularFile(trace)) {
        add(witness.name(), read(trace), "Witnesses of " + witness.system());
      }
    }
    List<String> actions = new ArrayList<>();
    verdict.get("specTaken").propertyNames().forEach(actions::add);
    page.put("actionsWith", selected.mutants().stream().map(Manifest.Mutant::action).distinct()
        .collect(Collectors.toMap(name -> name, name -> text.actionsWith(name, actions))));
  }

  /** Writes a page with only the verdict of a run, whose spec may be unreadable, and returns the file. */
  public static Path writeVerdict(Path outDir, Path file) throws IOException {
    ReportPage page = new ReportPage(List.of());
    addVerdict(page, outDir);
    page.write(file);
    return file;
  }

  private static JsonNode addVerdict(ReportPage page, Path outDir) throws IOException {
    JsonNode verdict = Json.read(outDir.resolve(VERDICT));
    page.put("verdict", verdict);
    page.put("ended", endOfRun(outDir).toString());
    return verdict;
  }

  private static Instant endOfRun(Path outDir) throws IOException {
    return Files.getLastModifiedTime(outDir.resolve(VERDICT)).toInstant();
  }

  private Optional<String> moduleOf(String entry) {
    return own.map(TlcRun::rootModule).or(() -> manifest.entry(entry).map(Manifest.Configured::module));
  }

  /** Adds the violated properties, starting with those of the root cause. Also adds the definition of the first one. */
  private void addViolated(JsonNode verdict, Manifest selected) {
    String answer = Json.text(verdict.at("/answer/text"));
    List<ViolatedProperty> violated =
        ViolatedProperty.in(verdict.path("problems").valueStream().map(Json::text).toList()).stream()
            .sorted(Comparator.comparing(property -> !answer.contains(" " + property.name() + " is violated")))
            .toList();
    page.put("violated", violated);
    // Several modules may define a name such as TypeOK, so search the modules of the failing models first. A failed
    // simulation has no such module.
    List<String> modules = own.map(model -> List.of(model.rootModule())).orElseGet(() -> Stream
        .concat(failingModules.stream(), selected.models().stream().map(Manifest.Model::module)).distinct().toList());
    violated.stream().findFirst().flatMap(first -> PropertyComments.statementOf(first.name(), specDir, modules))
        .ifPresent(statement -> page.put("statement", statement));
  }

  /**
   * The Java class that implements an action of the spec.
   *
   * @param type the class name
   * @param refusals the refusal reason that the class gives when a guard is false, keyed by the guard's mutant name
   */
  public record ActionCode(String action, String type, Map<String, String> refusals) {}

  public void addCode(List<ActionCode> code) {
    page.put("code", code.stream()
        .map(action -> Map.of("code", action, "definitions", text.of(action.action()))).toList());
  }

  /** Sets the properties to show at the top of the page, in order. The page omits unchecked properties. */
  public void addGuarantees(List<Guarantee> guarantees) {
    page.put("guarantees", guarantees);
  }

  public void begin(String heading, String text) {
    page.put("text", Map.of("heading", heading, "text", text));
  }

  private void addGraphs(Manifest selected, ResultCache cache) throws IOException {
    // Draw the state graphs of the small models. Include the model of the first witness, which is usually small.
    Stream<Manifest.Configured> small = Stream.concat(selected.witnesses().stream().limit(1),
        selected.models().stream().filter(model -> !model.liveness() && model.distinct() <= MAX_STATES));
    CacheKeys keys = new CacheKeys(specDir);
    for (Manifest.Configured model : small.toList()) {
      String hash = keys.of(model, "state graph");
      Optional<JsonNode> cached = cache.find(hash, JsonNode.class);
      JsonNode graph = cached.isPresent() ? cached.get() : graph(model);
      if (cached.isEmpty()) {
        cache.put(hash, graph);
      }
      page.addGraph(graph);
    }
  }

  private void addFailures(Path directory, Instant since) throws IOException {
    Map<Path, Trace> failures = new LinkedHashMap<>();
    for (Path file : TraceFiles.in(directory)) {
      if (!Files.getLastModifiedTime(file).toInstant().isBefore(since)) {
        failures.put(file, read(file));
      }
    }
    for (Map.Entry<Path, Trace> failure : failures.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.comparingInt(Trace::steps))).toList()) {
      add(failure.getKey().toFile().getName().replace(ItfWriter.SUFFIX, ""), failure.getValue(), "Failures");
      moduleOf(failure.getValue().header().model()).ifPresent(failingModules::add);
    }
  }

  public static Trace read(Path file) throws IOException {
    return ItfReader.readAll(file);
  }

  /**
   * Adds a trace. If it ends with a step that the spec forbids, the page also shows the violated guard. If it is a
   * counterexample, the page shows the edited guards that allow its last step, or that the step's action is new.
   */
  public void add(String name, Trace trace, String group) throws IOException {
    String tried = trace.header().notes().getOrDefault("tried", "");
    List<FalseConjunct> broken = tried.isEmpty() ? List.of() : DivergenceCause.ofSaved(trace,
        own.or(() -> manifest.entry(trace.header().model()).map(model -> model.runIn(specDir)))).guards();
    if (brokenGuard.isEmpty()) {
      brokenGuard = broken.stream().map(DivergenceCause::describe).collect(Collectors.joining(", "));
    }
    List<Change> edits = own.isPresent() || !ChangedGuards.applyTo(trace) ? List.of() : Definitions.changed(specDir);
    List<TrueConjunct> changed = ChangedGuards.ofLastStep(trace, specDir, manifest, edits);
    List<Excerpt> definitions = Stream.<Conjunct>concat(broken.stream(), changed.stream())
        .flatMap(guard -> text.at(guard.module(), guard.line()).stream()).distinct()
        .collect(Collectors.toCollection(ArrayList::new));
    List<String> sentences = new ArrayList<>(remarks.apply(trace.header()));
    ChangedGuards.newAction(trace, specDir, manifest, edits).ifPresent(action -> {
      definitions.add(PropertyComments.excerpt(action));
      sentences.addFirst(ChangedGuards.describeNew(action, trace));
    });
    page.add(name, trace, new Comment(group, shown(broken), shown(changed),
        definitions.isEmpty() ? text.of(tried.replaceAll("\\(.*", "")) : definitions, sentences));
  }

  private static List<Guard> shown(List<? extends Conjunct> guards) {
    return guards.stream().map(guard -> {
      Map<String, String> values = new LinkedHashMap<>();
      guard.values().forEach((name, value) -> values.put(name, value.literal()));
      return new Guard(guard.formula(), guard.module(), guard.line(), values);
    }).toList();
  }

  /** Returns a model's state graph, reduced by its SYMMETRY if any, or an empty object if it is empty or too large. */
  private JsonNode graph(Manifest.Configured model) throws IOException {
    GraphRecorder found = new GraphRecorder();
    TlcRun run = model.runIn(specDir).withoutProperties().withWorkers(1);
    CheckResult result = Tlc.check(run.withTransitions(found).withCancellation(found::isLarge), ended -> ended);
    return result.passed() && !found.isLarge() && !found.states.isEmpty()
        ? ReportPage.graph(run.model(), new Trace(model.header(result.spec()), found.states),
            found.before::get, found.edges)
        : JsonNodeFactory.instance.objectNode();
  }

  /** Records states and edges in discovery order. Requires a single TLC worker. */
  private static final class GraphRecorder implements TransitionListener {
    final List<TraceState> states = new ArrayList<>();
    final List<Integer> before = new ArrayList<>();
    final List<int[]> edges = new ArrayList<>();
    private final Map<Long, Integer> places = new HashMap<>();

    boolean isLarge() {
      return states.size() > MAX_STATES;
    }

    @Override
    public void onInitial(StateHandle state) {
      add(state, TraceState.INIT, Map.of(), -1);
    }

    @Override
    public void onExpanded(StateHandle state, List<Transition> steps) {
      int source = places.get(state.fingerprint());
      for (Transition step : steps) {
        if (step.isNew() && !step.isExcluded()) {
          add(step.to(), step.label().action(), step.label().params(), source);
        }
        Integer target = places.get(step.to().fingerprint());
        if (target != null && target != source) {
          edges.add(new int[] {source, target});
        }
      }
    }

    private void add(StateHandle state, String action, Map<String, Value> params, int source) {
      if (!isLarge()) {
        places.put(state.fingerprint(), states.size());
        states.add(new TraceState(states.size(), action, params, state.values()));
        before.add(source);
      }
    }
  }

  /** Returns the first violated spec guard in the report, with its source location, or an empty string. */
  public String brokenGuard() {
    return brokenGuard;
  }

  /** Writes the HTML report to the file, overwriting it, and returns the file. */
  public Path write(Path file) throws IOException {
    page.write(file);
    return file;
  }

  /** An index of the source text of TLA+ definitions. Immutable. */
  private static final class SpecText {
    private final List<Definition> definitions = new ArrayList<>();

    /** @param words all identifiers that occur in the definition */
    private record Definition(String name, Excerpt excerpt, Set<String> words) {
      boolean has(int line) {
        return line >= excerpt.line() && line < excerpt.line() + excerpt.text().lines().count();
      }
    }

    SpecText(List<Path> modules) {
      modules.stream().flatMap(file -> ModuleFiles.definitions(file).stream())
          .forEach(each -> definitions.add(new Definition(each.name(), PropertyComments.excerpt(each),
              new HashSet<>(List.of(each.text().split("\\W+"))))));
    }

    /** Returns the definition that contains the given line. */
    Optional<Excerpt> at(String module, int line) {
      return definitions.stream().filter(d -> d.excerpt().module().equals(module) && d.has(line))
          .map(Definition::excerpt).findFirst();
    }

    /** Returns the definitions with the given name in all modules. */
    List<Excerpt> of(String name) {
      return definitions.stream().filter(d -> d.name().equals(name)).map(Definition::excerpt).toList();
    }

    /** Returns the actions that use a definition, directly or transitively. Given an action, returns that action. */
    Set<String> actionsWith(String name, Collection<String> actions) {
      Set<String> found = new TreeSet<>();
      Set<String> seen = new TreeSet<>(Set.of(name));
      Deque<String> open = new ArrayDeque<>(seen);
      while (!open.isEmpty()) {
        String next = open.remove();
        if (actions.contains(next)) {
          found.add(next);
          continue;
        }
        definitions.stream().filter(d -> d.words().contains(next)).map(Definition::name).filter(seen::add)
            .forEach(open::add);
      }
      return found;
    }
  }
}
