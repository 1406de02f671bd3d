package dev.rollcall.conformance.verify.plan;

import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.exec.ChildProcessException;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An external program, possibly in another language, that is verified in place of a system's Java implementation. It
 * runs as a child process. The run then has only the models, witnesses and walks that apply to the program. Its results
 * are never cached, because the files on which it depends are unknown. Thread-safe.
 */
public final class Port implements ExplorableSystem.Factory {
  private final String name;
  private final ChildProcess program;
  private final Contract contract;
  private final UnaryOperator<String> command;
  private final List<Verdict.NotRun> skippedWitnesses = new CopyOnWriteArrayList<>();

  /**
   * What a port may leave out. Everything else is mandatory.
   *
   * @param environment the actions that the port may declare as environment actions. It does not have to refuse these
   *     where they are disabled
   * @param optionalWitnesses the witnesses that are skipped if the program fails to {@code reset} itself with their
   *     constants
   * @param assumptions see {@link ExplorableSystem.Factory#assumptions}; they are never checked on a port
   * @param keepsSymmetry whether the models are Rollcall's own, so that the port is explored under their SYMMETRY
   */
  public record Contract(Set<String> environment, List<OptionalPart> optionalParts, Set<String> optionalWitnesses,
      Map<String, String> assumptions, boolean keepsSymmetry) {}

  /**
   * A part of the specification that is checked only if the port declares it.
   *
   * @param isNeededBy selects the models, witnesses and walks that need the part
   */
  public record OptionalPart(String name, Predicate<Manifest.Configured> isNeededBy) {}

  /**
   * Creates a port. The caller closes the program after the verification.
   *
   * @param name identifies the program in the verdict
   * @param command maps {@code explore} or {@code replay} to the command line that runs it on this program
   * @throws UnreplayableTraceException if the program's declarations violate the contract
   */
  public Port(String name, ChildProcess program, Contract contract, UnaryOperator<String> command) {
    this.name = name;
    this.program = program;
    this.contract = contract;
    this.command = command;
    requireAllowed("unobserved", program.unobserved(), List.of());
    requireAllowed("optional", program.optionalParts(),
        contract.optionalParts().stream().map(OptionalPart::name).toList());
  }

  private static void requireAllowed(String field, Set<String> declared, Collection<String> allowed) {
    List<String> others = declared.stream().filter(each -> !allowed.contains(each)).sorted().toList();
    if (!others.isEmpty()) {
      throw new UnreplayableTraceException("the port lists " + String.join(", ", others) + " under \"" + field
          + "\", where a verification allows "
          + (allowed.isEmpty() ? "nothing" : "only " + String.join(", ", new TreeSet<>(allowed))));
    }
  }

  @Override
  public ExplorableSystem start(TraceHeader header, TraceState first) {
    ExplorableSystem system = program.start(header, first);
    // Check after every reset: the program declares its environment actions anew, and their guards are never tested.
    requireAllowed("environment", program.environment(), contract.environment());
    return system;
  }

  @Override
  public Set<String> variables() {
    return program.variables();
  }

  @Override
  public Map<String, String> assumptions() {
    return contract.assumptions();
  }

  @Override
  public Map<Check, String> impossibleChecks() {
    return program.impossibleChecks();
  }

  @Override
  public boolean skips(String action) {
    return program.skips(action);
  }

  public String name() {
    return name;
  }

  public boolean keepsSymmetry() {
    return contract.keepsSymmetry();
  }

  public String command(String subcommand) {
    return command.apply(subcommand);
  }

  /**
   * Removes the manifest entries that do not apply to the port: those that check only the specification, and those that
   * need an optional part that the port lacks. Also removes the optional witnesses that it cannot start.
   *
   * @throws UnreplayableTraceException if that removes a model that was selected by name
   */
  public Scope narrow(Scope scope, Path tracesDir) throws IOException {
    Manifest all = scope.selected();
    List<Manifest.Model> models = applicable(all.models()).stream().filter(Manifest.Model::conformance).toList();
    for (Manifest.Model model : all.models()) {
      if (scope.names().contains(model.name()) && !models.contains(model)) {
        throw new UnreplayableTraceException("model " + model.name() + (model.conformance()
            ? " needs a port that lists " + String.join(", ", lackingFor(model)) + " under \"optional\""
            : " checks only the specification, so it cannot verify a port"));
      }
    }
    skippedWitnesses.clear();
    List<Manifest.Witness> witnesses = new ArrayList<>();
    for (Manifest.Witness witness : applicable(all.witnesses())) {
      Path file = new WitnessFiles(tracesDir).file(witness);
      Optional<String> reason = Files.exists(file) ? whyNotRun(witness, TraceSource.file(file)) : Optional.empty();
      reason.ifPresentOrElse(why -> skippedWitnesses.add(new Verdict.NotRun("witness " + witness.name(), why)),
          () -> witnesses.add(witness));
    }
    return new Scope(scope.names(), scope.whole(),
        all.withEntries(models, applicable(all.walks()), witnesses, List.of(), List.of()));
  }

  /** Returns why the contract exempts this port from a trace of the entry; empty if the port must follow it. */
  public Optional<String> whyNotRun(Manifest.Configured entry, TraceSource trace) throws IOException {
    List<String> lacking = lackingFor(entry);
    if (!lacking.isEmpty()) {
      return Optional.of("the port does not declare " + String.join(", ", lacking));
    } else if (contract.optionalWitnesses().contains(entry.name())) {
      try (TraceStream stream = trace.open()) {
        start(stream.header(), stream.next()).close();
      } catch (ChildProcessException e) {
        return Optional.of("the port fails on its reset; to see why: " + command("replay") + " " + trace.name());
      }
    }
    return Optional.empty();
  }

  /** Returns whether the port declares every optional part that the entry needs. */
  public boolean supports(Manifest.Configured entry) {
    return lackingFor(entry).isEmpty();
  }

  private <T extends Manifest.Configured> List<T> applicable(List<T> entries) {
    return entries.stream().filter(this::supports).toList();
  }

  private List<String> lackingFor(Manifest.Configured entry) {
    return lacking().filter(part -> part.isNeededBy().test(entry)).map(OptionalPart::name).toList();
  }

  private Stream<OptionalPart> lacking() {
    return contract.optionalParts().stream().filter(part -> !program.optionalParts().contains(part.name()));
  }

  /** Lists what the port's verdict leaves out. */
  public List<Verdict.NotRun> notRun(List<Manifest.Model> explored, Path specDir) {
    List<Verdict.NotRun> rows = new ArrayList<>(skippedWitnesses);
    lacking().forEach(part -> rows.add(new Verdict.NotRun(part.name(), "optional, and not declared by the port")));
    if (impossibleChecks().containsKey(Check.HIDDEN_STATE)) {
      rows.add(new Verdict.NotRun("the check of hidden state", "the port has no snapshots"));
    }
    if (keepsSymmetry()
        && explored.stream().anyMatch(model -> model.config(specDir).keywords().contains("SYMMETRY"))) {
      rows.add(new Verdict.NotRun("symmetric states", "under SYMMETRY, a fault for one particular value can pass"));
    }
    rows.add(new Verdict.NotRun("proofs, liveness, mutants, store failures and simulation",
        "they do not apply to a port"));
    return rows;
  }
}
