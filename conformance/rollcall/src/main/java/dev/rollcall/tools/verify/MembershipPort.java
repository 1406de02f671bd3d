package dev.rollcall.tools.verify;

import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.conformance.verify.Systems;
import dev.rollcall.conformance.verify.plan.Port;
import dev.rollcall.conformance.verify.plan.Port.OptionalPart;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Treats the {@code --exec} program as an implementation of the membership protocol, and defines which parts it may
 * omit. Closing this object ends the program.
 */
final class MembershipPort implements AutoCloseable {
  static final String SYSTEM = "membership";
  private static final Set<String> ENVIRONMENT = Set.of("NodeCrash", "CloneProcess", "CutStore", "HealStore",
      "CreatePartition", "HealPartition", "LeaseEnds", "FindSilent");
  /**
   * The only witness whose nodes are not named n1, n2 and so on. It is optional, because existing ports rely on such
   * names.
   */
  private static final String LONG_IDS = "LongIdsAreDistinct";

  private final ExecOptions exec;
  private final Workspace workspace;
  private final OwnSpec own;
  private final Manifest manifest;
  private final ChildProcess program;

  /** Starts the program, with the constants of the first witness. */
  MembershipPort(ExecOptions exec, Workspace workspace, OwnSpec own) {
    this.exec = exec;
    this.workspace = workspace;
    this.own = own;
    this.manifest = Manifest.readIgnoringUnlisted(workspace.specDir());
    List<TraceSource> witnesses = manifest.witnesses().stream()
        .filter(witness -> witness.system().equals(SYSTEM)).map(new WitnessFiles(workspace.tracesDir())::file)
        .filter(Files::isRegularFile).map(TraceSource::file).toList();
    if (witnesses.isEmpty()) {
      throw new BadInputException(workspace.tracesDir() + " has no witness traces of " + SYSTEM + "; check --traces");
    }
    program = exec.open(ChildProcess.Options.forTraces(witnesses,
        header -> manifest.entry(header.model()).map(entry -> entry.runIn(workspace.specDir()))));
  }

  /** Rejects the names that do not apply to a port. */
  static void requireApplicable(List<String> names, Workspace workspace) {
    if (names.isEmpty() || !names.stream().allMatch(name -> isOfMembership(name, workspace.manifest()))) {
      throw new BadInputException("--exec needs the specification of the program: name " + SYSTEM
          + " or its models for a port of it, or add --spec FILE.tla. With a manifest of your own, use explore");
    }
  }

  private static boolean isOfMembership(String name, Manifest manifest) {
    return manifest.model(name).map(Manifest.Model::system).orElse(name).equals(SYSTEM);
  }

  Systems systems() {
    return new Systems(Map.of(SYSTEM, new Implementation(port(), List.of())));
  }

  /** Returns the traces of membership that the port must follow, and prints why it need not follow the others. */
  List<TraceSource> applicable(List<TraceSource> traces) throws IOException {
    Port port = port();
    List<TraceSource> applicable = new ArrayList<>();
    for (TraceSource trace : traces) {
      Optional<Manifest.Configured> entry;
      try (TraceStream stream = trace.open()) {
        entry = manifest.entry(stream.header().model());
      }
      Optional<String> reason = entry.isPresent() ? port.whyNotRun(entry.get(), trace) : Optional.empty();
      reason.ifPresentOrElse(why -> System.out.println("--   " + trace.name() + " not run: " + why),
          () -> applicable.add(trace));
    }
    return applicable;
  }

  private Port port() {
    return new Port(exec.program(), program, contract(workspace.specDir(), program.variables()),
        subcommand -> own.command(subcommand, workspace) + exec.asArguments());
  }

  /** Each optional part is a module that extends ClusterMembership. */
  static Port.Contract contract(Path specDir, Set<String> variables) {
    return new Port.Contract(ENVIRONMENT, List.of(
        new OptionalPart("twins", uses("MCTwins.tla", specDir)),
        new OptionalPart("clones", uses("ClonedMachines.tla", specDir)),
        new OptionalPart("mixed-clusters", uses("MCSettings.tla", specDir))),
        Set.of(LONG_IDS), new MembershipFactory().assumptions(), Production.isOwnSystem(SYSTEM, variables));
  }

  private static Predicate<Manifest.Configured> uses(String module, Path specDir) {
    return entry -> ModuleFiles.of(specDir, entry.module()).stream().anyMatch(file -> file.endsWith(module));
  }

  @Override
  public void close() {
    program.close();
  }
}
