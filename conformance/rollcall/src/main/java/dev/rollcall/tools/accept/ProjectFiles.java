package dev.rollcall.tools.accept;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.RequiredFiles;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.report.MessageRow;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.migration.MigrationFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists and writes the generated files of Rollcall's source tree, except the engine's pins and traces. */
public final class ProjectFiles {
  private static final String FOOTPRINTS = "src/test/resources/footprints";
  private static final String MEMBERSHIP = FOOTPRINTS + "/membership.txt";
  private static final String ACTORS = FOOTPRINTS + "/actors.txt";
  private static final String KINDS = FOOTPRINTS + "/kinds.txt";

  private final Path specDir;
  private final Path tracesDir;
  private final WitnessFiles witnesses;

  /**
   * @param specDir the directory {@code tla} of the source tree
   * @param tracesDir the directory of the witness traces, which must be up to date
   */
  public ProjectFiles(Path specDir, Path tracesDir) {
    this.specDir = specDir;
    this.tracesDir = tracesDir;
    this.witnesses = new WitnessFiles(tracesDir);
  }

  /** Returns false in the archive of the commands, which has the specification and samples, but no test resources. */
  public boolean exist() {
    return Files.isDirectory(specDir.resolveSibling("src/test/resources"));
  }

  /**
   * Requires the files that {@code --accept} maintains beside the engine's results, if the manifest asks for that. A
   * model or witness that was never accepted needs none yet.
   *
   * @param withTraces whether the directory of the traces is the project's own
   * @throws BadManifestException if one is missing
   */
  public void requireAll(Manifest manifest, boolean withTraces) throws IOException {
    if (!manifest.filesMustBeIntact()) {
      return;
    }
    Set<EvidenceList.Item> accepted = EvidenceList.read(manifest, specDir);
    Predicate<Manifest.Configured> isAccepted = entry -> accepted.contains(EvidenceList.Item.of(entry));
    List<Path> files = new ArrayList<>();
    manifest.models().stream().filter(isAccepted).map(model -> DefaultConfigurations.file(specDir, model)).distinct()
        .forEach(files::add);
    if (exist()) {
      Stream.of(MEMBERSHIP, ACTORS, KINDS).map(specDir::resolveSibling).forEach(files::add);
    }
    if (withTraces) {
      manifest.witnesses().stream().filter(isAccepted).map(witnesses::file).forEach(files::add);
      Stream.of("README.md", "missed-by-members.txt").map(tracesDir::resolve).forEach(files::add);
    }
    RequiredFiles.require(files);
  }

  /** Returns the up-to-date text of each generated file that belongs to the scope. */
  private Map<Path, String> texts(Scope scope) throws IOException {
    Map<Path, String> texts = new LinkedHashMap<>(DefaultConfigurations.of(specDir, scope.selected()));
    Configurations configurations = Configurations.in(specDir);
    for (Manifest.Model model : scope.selected().models()) {
      texts.putAll(configurations.incompleteBase(model.cfg()));
    }
    texts.putAll(footprints(scope));
    Path index = specDir.resolveSibling(TraceIndex.FILE);
    // A directory given with --traces gets no index. The index lists all systems, whatever the scope.
    if (index.toAbsolutePath().normalize().equals(tracesDir.toAbsolutePath().normalize().resolve("README.md"))) {
      texts.put(index, TraceIndex.of(scope.whole(), witnesses));
    }
    return texts;
  }

  /** Returns only the tables of systems that ran completely, because a table needs all their witness traces. */
  Map<Path, String> footprints(Scope scope) throws IOException {
    Map<Path, String> texts = new LinkedHashMap<>();
    if (scope.wholeSystems().contains("membership")) {
      texts.put(specDir.resolveSibling(MEMBERSHIP),
          FootprintTable.of(new MembershipFactory(), traces(scope, "membership")));
    }
    if (scope.wholeSystems().contains("migration")) {
      texts.put(specDir.resolveSibling(ACTORS),
          FootprintTable.of(new MigrationFactory(), traces(scope, "migration")));
    }
    if (scope.isAll()) {
      texts.put(specDir.resolveSibling(KINDS), String.join("\n", kinds()) + "\n");
    }
    return texts;
  }

  private static List<String> kinds() {
    return Kinds.all().stream().map(KeyKind::toString).sorted().toList();
  }

  /** Returns a warning for each kind of stored key that was added since the last unscoped {@code --accept}. */
  public List<MessageRow> newKinds() throws IOException {
    Path file = specDir.resolveSibling(KINDS);
    List<String> accepted = Files.exists(file) ? TextFile.lines(file) : kinds();
    return MessageRow.of(Map.of("Kinds", kinds().stream().filter(kind -> !accepted.contains(kind))
        .map(kind -> TlcMessage.warning(
            kind + " is a new kind of stored key; test it beside the previous release with .ci/run released"))
        .toList()));
  }

  private List<Path> traces(Scope scope, String system) {
    return scope.selected().witnesses().stream().filter(witness -> witness.system().equals(system))
        .map(witnesses::file).toList();
  }

  /**
   * Rewrites the files that are outdated, and returns them.
   *
   * @param names the systems and models that have passed; empty if all have
   */
  public List<Path> write(List<String> names) throws IOException {
    List<Path> written = new ArrayList<>();
    for (Map.Entry<Path, String> text : texts(Scope.of(names, Manifest.read(specDir), specDir)).entrySet()) {
      Path file = text.getKey();
      if (!Files.exists(file) || !TextFile.readSource(file).equals(text.getValue())) {
        written.add(Files.writeString(file, text.getValue()));
      }
    }
    return written;
  }
}
