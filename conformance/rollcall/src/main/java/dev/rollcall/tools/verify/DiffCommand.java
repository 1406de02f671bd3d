package dev.rollcall.tools.verify;

import dev.rollcall.conformance.diff.SpecComparison;
import dev.rollcall.conformance.diff.SpecComparison.BadVersionException;
import dev.rollcall.conformance.diff.SpecDiff;
import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.conformance.verify.RunPage;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.workspace.ConsoleProgress;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "diff",
    description = {
        "Shows how a change of the specification affects its behaviour.",
        "",
        "Compares the specification with an earlier version: definitions, numbers of states, and numbers of "
            + "transitions per action. Lists the steps that only one version allows, each with a shortest trace "
            + "that leads to it.",
        "",
        "If steps differ, it also checks whether the implementation still conforms, except with --spec FILE.tla. "
            + "diff.html in the output directory shows these steps.",
        "",
        "It also lists changed properties, assumptions and bounds. A model that gains or loses a fairness condition "
            + "counts as not compared, because its steps do not show the effect. The earlier version uses its own "
            + "configuration and --library if it has them, and otherwise the current ones."},
    footer = {
        "", "Exit codes: 0 the behaviour is the same; 1 it differs, a changed action is never taken, or a model "
            + "cannot be compared; 2 bad usage or input.",
        "", "Examples:",
        "  scripts/rollcall diff HEAD",
        "  scripts/rollcall diff main Quick QuickSplit"})
final class DiffCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "BASE",
      description = "The earlier version: a git revision, a directory, or with --spec FILE.tla also a file.")
  private String base;

  @Parameters(index = "1..*", paramLabel = "MODEL", arity = "0..*",
      description = "Names of models in models.json (default: the quick set).")
  private List<String> names = List.of();

  @Mixin
  private Workspace workspace;

  @Mixin
  private OwnSpec own;

  @Override
  public Integer call() throws IOException, InterruptedException {
    workspace.refuseTraces();
    Optional<TlcRun> model = own.model(workspace.spec(), !names.isEmpty(), "MODEL");
    SpecDiff diff = model.isPresent() ? compare(model.get()) : compare(workspace.manifest());
    System.out.print(diff.text());
    workspace.write("diff.json", diff);
    System.out.println("Report: " + page(diff));
    boolean isConclusive = diff.models().stream().filter(each -> names.isEmpty() || names.contains(each.name()))
        .allMatch(SpecDiff.ModelChange::compared);
    return Rollcall.exitCode(isConclusive && !diff.changesBehaviour() && diff.neverFire().isEmpty());
  }

  private SpecDiff compare(Manifest manifest) throws IOException, InterruptedException {
    List<Manifest.Model> models = Workspace.models(manifest, names, ModelSet.QUICK);
    try (SpecVersion earlier = SpecVersion.of(base, workspace.specDir(), Manifest.FILE);
        Progress progress = Workspace.progress("diff", models.size())) {
      try {
        return new SpecComparison(earlier.directory(), workspace.specDir(), Production.systems(),
            workspace.outDir().resolve("diff"), Rollcall.COMMAND + " explore" + workspace.specOption(),
            progress).reporting(Workspace.messagePrinter()).compare(models);
      } catch (BadManifestException | BadVersionException e) {
        throw new BadInputException(earlier.withRevision(base, String.valueOf(e.getMessage())));
      }
    }
  }

  /**
   * Compares two versions of a specification. Both are copied first, so that the old version's module and configuration
   * can be given the same names as the new version's.
   */
  private SpecDiff compare(TlcRun model) throws IOException, InterruptedException {
    String root = model.rootModule();
    boolean isFile = OwnSpec.isModule(Path.of(base)) || Files.isRegularFile(Path.of(base));
    try (
        SpecVersion earlier =
            SpecVersion.of(isFile ? model.specDir().toString() : base, model.specDir(), root + ".tla");
        SpecVersion before = SpecVersion.temporary();
        SpecVersion after = SpecVersion.temporary();
        SpecVersion repository = SpecVersion.temporary();
        Progress progress = Workspace.progress("diff", 1)) {
      Path module = isFile ? Path.of(base) : earlier.directory().resolve(root + ".tla");
      String text = TextFile.readSource(module).replaceFirst("(----\\s*MODULE\\s+)\\w+", "$1" + root);
      TlcRun old = TlcRun.of(module, model.configFile());
      String name = model.specDir().relativize(model.configFile().toAbsolutePath()).toString();
      Path cfg = old.specDir().resolve(name.equals(root + ".cfg") ? old.rootModule() + ".cfg" : name);
      if (name.startsWith("..") || !Files.isRegularFile(cfg)) {
        cfg = model.configFile();
        ConsoleProgress.clearLine();
        System.out.println("Both versions use the configuration " + cfg + ".");
      }
      after.add(model.specDir(), model.configFile(), model);
      before.add(earlier.directory(), cfg, model);
      before.add(old.specDir(), cfg, model);
      Files.writeString(before.directory().resolve(root + ".tla"), text);
      List<Path> libraries = new ArrayList<>();
      for (Path library : model.libraries()) {
        Optional<Path> counterpart = earlier.isTemporary() ? repository.addLibrary(base, model.specDir(), library)
            : libraryBeside(old.specDir(), model.specDir(), library);
        if (counterpart.isEmpty()) {
          ConsoleProgress.clearLine();
          System.out.println("Both versions use the library " + library + ".");
        }
        libraries.add(counterpart.orElse(library));
      }
      try {
        return new SpecComparison(before.directory(), after.directory(), Production.systems(),
            workspace.outDir().resolve("diff"), "", progress).reporting(model.messages())
            .compareWithoutManifest(model, libraries);
      } catch (BadManifestException | BadVersionException e) {
        String message = String.valueOf(e.getMessage());
        boolean isEarlier = e instanceof BadVersionException bad && bad.isEarlier();
        throw new BadInputException(isEarlier ? earlier.withRevision(base, before.withOriginal(cfg, model, message))
            : after.withOriginal(model.configFile(), model, message));
      }
    }
  }

  /** Returns another library that has the same path relative to the earlier version's directory, if there is one. */
  private static Optional<Path> libraryBeside(Path earlierDir, Path specDir, Path library) {
    Path current = library.toAbsolutePath().normalize();
    Path earlier = earlierDir.resolve(specDir.normalize().relativize(current)).normalize();
    return Files.exists(earlier) && !earlier.equals(current) ? Optional.of(earlier) : Optional.empty();
  }

  /** Writes the diff as an HTML page, with a trace player for the newly allowed and newly forbidden steps. */
  private Path page(SpecDiff diff) throws IOException {
    RunPage page = ReportCommand.newPage(workspace, own);
    page.begin("What has changed since " + base, diff.text());
    for (SpecDiff.StepChange step : diff.steps()) {
      page.add(step.action() + "-" + step.allowed(), RunPage.read(Path.of(step.file())),
          step.allowed().equals("after") ? "Newly allowed" : "No longer allowed");
    }
    return page.write(workspace.outDir().resolve("diff.html"));
  }
}
