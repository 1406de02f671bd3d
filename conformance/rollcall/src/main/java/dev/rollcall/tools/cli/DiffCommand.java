package dev.rollcall.tools.cli;

import dev.rollcall.conformance.diff.SpecComparison;
import dev.rollcall.conformance.diff.SpecDiff;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.verify.RunPage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
        "If steps differ, it also checks whether the implementation still conforms. diff.html in the output "
            + "directory shows these steps."},
    footer = {
        "", "Exit codes: 0 the behaviour is the same, 1 it differs or a changed action is never taken, 2 bad usage or "
            + "input.",
        "", "Examples:",
        "  scripts/rollcall diff HEAD",
        "  scripts/rollcall diff main Quick QuickSplit"})
final class DiffCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "BASE",
      description = "The earlier version: a git revision, or a directory with a specification.")
  private String base;

  @Parameters(index = "1..*", paramLabel = "MODEL", arity = "0..*",
      description = "Names of models in models.json (default: the quick set).")
  private List<String> names = List.of();

  @Mixin
  private Workspace workspace;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Manifest manifest = Manifest.read(workspace.specDir());
    List<Manifest.Model> models = Workspace.models(manifest, names, ModelSet.QUICK);
    SpecDiff diff;
    try (GitRevision revision = GitRevision.of(base, workspace.specDir());
        Progress progress = Workspace.progress("diff", models.size())) {
      diff = new SpecComparison(revision.directory(), workspace.specDir(), Production.systems(),
          workspace.outDir().resolve("diff"), Rollcall.COMMAND + " explore" + workspace.specOption(),
          progress).compare(models);
    }
    System.out.print(diff.text());
    workspace.write("diff.json", diff);
    System.out.println("Report: " + page(diff));
    return diff.changesBehaviour() || !diff.neverFire().isEmpty() ? Rollcall.VIOLATION : Rollcall.VERIFIED;
  }

  /** Returns the same text, and a player for the steps that only one version allows. */
  private Path page(SpecDiff diff) throws IOException {
    RunPage page = ReportCommand.newPage(workspace);
    page.begin("What has changed since " + base, diff.text());
    for (SpecDiff.StepChange step : diff.steps()) {
      page.add(step.action() + "-" + step.allowed(), RunPage.read(Path.of(step.file())),
          step.allowed().equals("after") ? "Newly allowed" : "No longer allowed");
    }
    return page.write(workspace.outDir().resolve("diff.html"));
  }

  /**
   * A directory as it was in a revision of git.
   *
   * @param directory where its files are
   * @param isTemporary whether it is deleted in the end
   */
  private record GitRevision(Path directory, boolean isTemporary) implements AutoCloseable {

    /**
     * Returns the directory in this revision, or a directory with a spec that is given instead of one.
     *
     * @throws BadInputException if there is neither
     */
    static GitRevision of(String base, Path now) throws IOException, InterruptedException {
      if (Files.isRegularFile(Path.of(base, Manifest.FILE))) {
        return new GitRevision(Path.of(base), false);
      }
      GitRevision revision = new GitRevision(Files.createTempDirectory("rollcall-diff"), true);
      try {
        revision.read(base, now);
        return revision;
      } catch (IOException | InterruptedException | RuntimeException e) {
        revision.close();
        throw e;
      }
    }

    private void read(String name, Path now) throws IOException, InterruptedException {
      // From within a directory, this gives its files alone.
      Process git = archive(name, now);
      try (ZipInputStream files = new ZipInputStream(git.getInputStream())) {
        for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
          if (!file.isDirectory()) {
            Path copy = directory.resolve(file.getName());
            Files.createDirectories(copy.resolveSibling(""));
            Files.copy(files, copy);
          }
        }
        // The directory of the archive follows its files. A git that cannot write all of it fails.
        git.getInputStream().transferTo(OutputStream.nullOutputStream());
      }
      String said = new String(git.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (git.waitFor() != 0) {
        throw new BadInputException(
            "'" + name + "' is not a directory with a " + Manifest.FILE + ", nor a revision that has " + now + ": "
                + said);
      }
    }

    private static Process archive(String name, Path now) {
      try {
        return new ProcessBuilder(List.of("git", "archive", "--format=zip", name)).directory(now.toFile()).start();
      } catch (IOException e) {
        throw new BadInputException("'" + name + "' is not a directory with a " + Manifest.FILE
            + ", and revisions need git and a clone of the sources: " + e.getMessage());
      }
    }

    @Override
    public void close() throws IOException {
      if (isTemporary) {
        try (Stream<Path> files = Files.walk(directory)) {
          for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
      }
    }
  }
}
