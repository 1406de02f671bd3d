package dev.rollcall.tools.verify;

import dev.rollcall.conformance.diff.SpecComparison;
import dev.rollcall.conformance.diff.SpecDiff;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.conformance.verify.RunPage;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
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
            + "diff.html in the output directory shows these steps."},
    footer = {
        "", "Exit codes: 0 the behaviour is the same, 1 it differs, a changed action is never taken, or FILE.tla "
            + "cannot be compared, 2 bad usage or input.",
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
    Optional<TlcRun> model = own.model(workspace.spec(), !names.isEmpty(), "MODEL");
    SpecDiff diff = model.isPresent() ? compare(model.get()) : compare(Manifest.read(workspace.specDir()));
    System.out.print(diff.text());
    workspace.write("diff.json", diff);
    System.out.println("Report: " + page(diff));
    boolean isConclusive = model.isEmpty() || diff.models().stream().allMatch(SpecDiff.ModelChange::compared);
    return Rollcall.exitCode(isConclusive && !diff.changesBehaviour() && diff.neverFire().isEmpty());
  }

  private SpecDiff compare(Manifest manifest) throws IOException, InterruptedException {
    List<Manifest.Model> models = Workspace.models(manifest, names, ModelSet.QUICK);
    try (SpecVersion earlier = SpecVersion.of(base, workspace.specDir(), Manifest.FILE);
        Progress progress = Workspace.progress("diff", models.size())) {
      return new SpecComparison(earlier.directory(), workspace.specDir(), Production.systems(),
          workspace.outDir().resolve("diff"), Rollcall.COMMAND + " explore" + workspace.specOption(),
          progress).compare(models);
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
        Progress progress = Workspace.progress("diff", 1)) {
      Path module = isFile ? Path.of(base) : earlier.directory().resolve(root + ".tla");
      String text = TextFile.read(module).replaceFirst("(----\\s*MODULE\\s+)\\w+", "$1" + root);
      TlcRun old = TlcRun.of(module, model.configFile());
      String name = model.specDir().relativize(model.configFile().toAbsolutePath()).toString();
      Path cfg = old.specDir().resolve(name.equals(root + ".cfg") ? old.rootModule() + ".cfg" : name);
      if (name.startsWith("..") || !Files.isRegularFile(cfg)) {
        cfg = model.configFile();
        System.out.println("Both versions use the configuration " + cfg + ".");
      }
      after.add(model.specDir(), model.configFile(), model);
      before.add(earlier.directory(), cfg, model);
      before.add(old.specDir(), cfg, model);
      Files.writeString(before.directory().resolve(root + ".tla"), text);
      return new SpecComparison(before.directory(), after.directory(), Production.systems(),
          workspace.outDir().resolve("diff"), "", progress).compareWithoutManifest(model);
    }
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

  /** A directory with one version of a specification. A temporary directory is deleted on close. */
  private record SpecVersion(Path directory, boolean isTemporary) implements AutoCloseable {

    /**
     * Finds the old version of the specification. If {@code base} is a directory that contains {@code file}, uses that
     * directory. Otherwise treats it as a git revision, and extracts the directory {@code now} from git.
     */
    static SpecVersion of(String base, Path now, String file) throws IOException, InterruptedException {
      if (Files.isRegularFile(Path.of(base, file))) {
        return new SpecVersion(Path.of(base), false);
      }
      SpecVersion revision = temporary();
      try {
        revision.read(base, now, file);
        return revision;
      } catch (IOException | InterruptedException | RuntimeException e) {
        revision.close();
        throw e;
      }
    }

    static SpecVersion temporary() throws IOException {
      return new SpecVersion(Files.createTempDirectory("rollcall-diff"), true);
    }

    /**
     * Copies all .tla and .cfg files from the source directory. Then copies the given configuration, naming the copy
     * after the model.
     */
    void add(Path source, Path cfg, TlcRun model) throws IOException {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(source, "[!.]*.{tla,cfg}")) {
        for (Path file : files) {
          Files.write(directory.resolve(source.relativize(file)), Files.readAllBytes(file));
        }
      }
      Files.write(directory.resolve(model.model() + ".cfg"), Files.readAllBytes(cfg));
    }

    private void read(String name, Path now, String wanted) throws IOException, InterruptedException {
      // When run in a subdirectory, git archive exports only that directory's files.
      Process git = archive(name, now, wanted);
      try (ZipInputStream files = new ZipInputStream(git.getInputStream())) {
        for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
          if (!file.isDirectory()) {
            Path copy = directory.resolve(file.getName());
            Files.createDirectories(copy.resolveSibling(""));
            Files.copy(files, copy);
          }
        }
        // Drain the ZIP central directory, which follows the entries; git fails if it cannot write it.
        git.getInputStream().transferTo(OutputStream.nullOutputStream());
      }
      String errors = new String(git.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (git.waitFor() != 0) {
        throw new BadInputException(
            "'" + name + "' is not a directory with a " + wanted + ", nor a revision that has " + now + ": " + errors);
      } else if (!wanted.equals(Manifest.FILE) && !Files.exists(directory.resolve(wanted))) {
        throw new BadInputException("the revision '" + name + "' has no " + wanted + "; name a later one, or a file");
      }
    }

    private static Process archive(String name, Path now, String wanted) {
      try {
        return new ProcessBuilder(List.of("git", "archive", "--format=zip", name)).directory(now.toFile()).start();
      } catch (IOException e) {
        throw new BadInputException("'" + name + "' is not a directory with a " + wanted
            + ", and revisions need git and a clone of the sources: " + e.getMessage());
      }
    }

    @Override
    public void close() throws IOException {
      if (isTemporary) {
        Tlc.delete(directory);
      }
    }
  }
}
