package dev.rollcall.tools.spec;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.diagram.SequenceDiagram;
import dev.rollcall.conformance.diagram.ShivizLog;
import dev.rollcall.conformance.exec.ModelSteps;
import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.model.CoveringTraces;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.SpecHash;
import dev.rollcall.conformance.model.Witnesses;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.NoStates;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "export",
    customSynopsis = {
        "rollcall export --witnesses [OPTIONS]",
        "   or: rollcall export --covering=MODEL [OPTIONS]",
        "   or: rollcall export --spec=FILE.tla [OPTIONS]",
        "   or: rollcall export --format=FORMAT [OPTIONS] FILE..."},
    description = {
        "Exports traces as ITF JSON or as diagrams.",
        "",
        "With --spec FILE.tla alone, it writes traces that together cover every transition of your own "
            + "specification. Otherwise give one of --witnesses, --covering and --format.",
        "",
        "An export replaces the traces of the earlier one, and keeps any that you added, edited or copied. A diagram "
            + "replaces the file of its name."},
    footer = {
        "", Rollcall.EXIT_CODES,
        "", "Examples:",
        "  scripts/rollcall export --covering Quick",
        "  scripts/rollcall export --spec Lock.tla",
        "  scripts/rollcall export --format plantuml conformance/traces"})
public final class ExportCommand implements Callable<Integer> {
  static final class Kind {
    @Option(names = "--witnesses", required = true,
        description = "Export the witness traces. They replace the committed ones unless --out is given. A "
            + "committed trace that is still valid is reused. To search for the shortest ones again, give an empty "
            + "directory with --traces.")
    boolean witnesses;

    @Option(names = "--covering", required = true, paramLabel = "MODEL",
        description = "Export traces that together cover every transition of a model without symmetry.")
    String covering;

    @ArgGroup(exclusive = false)
    Diagrams diagrams;
  }

  static final class Diagrams {
    @Option(names = "--format", required = true, paramLabel = "FORMAT",
        description = "Convert the traces in FILE to diagrams: ${COMPLETION-CANDIDATES}.")
    Format format;

    @Parameters(paramLabel = "FILE", arity = "1..*",
        description = "Trace files (*" + ItfWriter.SUFFIX + "), or directories of them.")
    List<Path> paths;
  }

  /** A diagram format for traces, with its file suffix. */
  enum Format {
    PLANTUML(".puml", SequenceDiagram::of), SHIVIZ(".log", trace -> ShivizLog.of(trace, STORE));

    private final String suffix;
    private final Function<Trace, String> text;

    Format(String suffix, Function<Trace, String> text) {
      this.suffix = suffix;
      this.text = text;
    }
  }

  /** For the ShiViz export: the membership and actor variables that all processes share. */
  private static final ShivizLog.SharedState STORE = new ShivizLog.SharedState(
      Set.of("registry", "viewNumber", "primary", "term", "suspicions", "host", "epoch", "floor", "due"),
      Set.of("LeaseEnds", "NodeCrash", "CutStore", "HealStore", "PrimaryStepDown"));

  @ArgGroup
  private Kind kind;

  @Mixin
  private Workspace workspace;

  @Mixin
  private OwnSpec own;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws IOException {
    if (kind == null || !kind.witnesses) {
      Options.refuse(command, "without --witnesses", "--traces");
    }
    Optional<TlcRun> model = own.model(workspace.spec());
    if (kind == null) {
      return covering(workspace, model.orElseThrow(() -> new ParameterException(command.commandLine(),
          "give one of --witnesses, --covering MODEL, --format FORMAT and --spec FILE.tla")));
    } else if (kind.diagrams != null) {
      return diagrams(kind.diagrams);
    } else if (model.isPresent()) {
      throw new BadInputException("--witnesses and --covering need a directory with a " + Manifest.FILE
          + "; --spec FILE.tla writes covering traces without them");
    }
    Manifest manifest = workspace.manifest();
    return kind.witnesses ? witnesses(manifest) : covering(manifest);
  }

  private int witnesses(Manifest manifest) throws IOException {
    Witnesses search = new Witnesses(workspace.specDir(), workspace.files().workDir().resolve("witnesses"));
    WitnessFiles files = new WitnessFiles(workspace.witnessesDir());
    WitnessFiles committed = new WitnessFiles(workspace.tracesDir());
    boolean all = true;
    for (Manifest.Witness witness : manifest.witnesses()) {
      Witnesses.Result found = committed.find(search, witness);
      if (found.trace().isPresent()) {
        Path file = files.write(witness, found.trace().get());
        System.out.printf(Locale.ROOT, "%s: %s%n", file, count(found.trace().get().steps(), "step"));
      }
      found.problems().forEach(problem -> System.out.println("FAIL " + witness.name() + ": " + problem));
      all &= found.passed();
    }
    List<Path> dropped = files.ofDropped(manifest, workspace.specDir());
    for (Path stray : files.strays(manifest.witnesses())) {
      System.out.println("FAIL " + (dropped.contains(stray)
          ? stray + " belongs to a dropped witness; verify --accept removes it" : WitnessFiles.describeStray(stray)));
      all = false;
    }
    return Rollcall.exitCode(all);
  }

  private int covering(Manifest manifest) throws IOException {
    Manifest.Model model = Workspace.model(manifest, kind.covering);
    return covering(workspace, model,
        shown -> ModelCheck.runOf(workspace.specDir(), model, shown).withDeadlockCheck(false)
            .withMessages(Workspace.messagePrinter()));
  }

  /** Writes traces that cover every transition of a user's own model, and returns the exit code. */
  public static int covering(Workspace workspace, TlcRun model) throws IOException {
    return covering(workspace, OwnSpec.entry(model), model::withProgress);
  }

  private static int covering(Workspace workspace, Manifest.Configured entry, Function<ProgressListener, TlcRun> run)
      throws IOException {
    String name = entry.name();
    boolean isOwn = OwnSpec.isModule(workspace.spec());
    CoveringTraces traces = new CoveringTraces();
    CheckResult result = BadInputException.parsed(reason -> reason,
        () -> Workspace.show("export", name, shown -> traces.explore(run.apply(shown))));
    if ((isOwn && result.outcome() instanceof Outcome.SpecError) || NoStates.isCauseOf(result.outcome())) {
      throw new BadInputException(ModelCheck.describe(result.outcome()));
    } else if (!result.passed()) {
      System.out.println("FAIL " + name + ": " + ModelCheck.describe(result.outcome())
          + "; the command check shows the trace");
      return Rollcall.VIOLATION;
    } else if (result.coverage().stream().allMatch(action -> action.taken() == 0)) {
      throw new BadInputException(name + " has no step, so there is nothing to cover; check its CONSTANTS and "
          + "CONSTRAINT");
    }
    Path directory = workspace.files().coveringDir(name);
    CoveringSuite suite;
    List<Path> files;
    try (Progress progress = Workspace.progress("write traces", 1)) {
      suite = traces.suite();
      TlcRun model = run.apply(_ -> {});
      TraceHeader header =
          ModelSteps.notingSkipped(SpecHash.recordedIn(entry.header(result.spec()), model), model, result.spec());
      files = traces.write(suite, suite.walks(), header, directory, CoveringTraces.Enabled.ALWAYS);
      progress.done(name);
    }
    System.out.println(directory + ": " + suite + "; " + size(files));
    if (isOwn) {
      warnOfActionsNeverTaken(result);
    }
    return Rollcall.VERIFIED;
  }

  /** A mistyped guard disables its action, and then invariants can hold vacuously. */
  public static void warnOfActionsNeverTaken(CheckResult result) {
    if (!result.neverTaken().isEmpty()) {
      System.out.println("warning: the model never takes " + String.join(", ", result.neverTaken()));
    }
  }

  private static String size(List<Path> files) throws IOException {
    long bytes = 0;
    for (Path file : files) {
      bytes += Files.size(file);
    }
    return bytes < 1_000_000 ? String.format(Locale.ROOT, "%.1f kB", bytes / 1e3)
        : String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
  }

  private int diagrams(Diagrams wanted) throws IOException {
    Options.refuse(command, "with --format", "--spec");
    Path directory = Files.createDirectories(workspace.files().exportDir().resolve("diagrams"));
    Map<Path, Path> traceByDiagram = new LinkedHashMap<>();
    for (Path file : Workspace.traces(wanted.paths)) {
      Path diagram = directory
          .resolve(String.valueOf(file.getFileName()).replace(ItfWriter.SUFFIX, "") + wanted.format.suffix);
      Path other = traceByDiagram.putIfAbsent(diagram, file);
      if (other != null && !Files.isSameFile(other, file)) {
        throw new BadInputException(other + " and " + file + " would both be written to " + diagram
            + "; export them in separate runs, each with its own --out");
      }
    }
    for (Map.Entry<Path, Path> each : traceByDiagram.entrySet()) {
      String text = wanted.format.text.apply(ItfReader.readAll(each.getValue()));
      System.out.println(Files.writeString(each.getKey(), text));
    }
    return Rollcall.VERIFIED;
  }
}
