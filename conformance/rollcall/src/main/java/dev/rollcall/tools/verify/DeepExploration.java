package dev.rollcall.tools.verify;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.explore.ClosedSystem;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModelExploration;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.ActionProperties;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.verify.Systems;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.membership.ClusterAdapter;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Explores the implementation in models that are too large for TLC. Without a state graph to compare with, it checks
 * the invariants on the implementation, and evaluates the specification's action properties on its projected steps.
 */
final class DeepExploration {
  /** The width of the hash that identifies a state. */
  private static final int BITS = 64;

  private final Workspace workspace;
  private final Systems systems;

  DeepExploration(Workspace workspace, Systems systems) {
    this.workspace = workspace;
    this.systems = systems;
  }

  /** Explores the selected models of the "deep" set, dividing the given time among them. Returns the exit code. */
  int run(List<String> names, Duration time) throws IOException {
    Manifest selected = Scope.of(names, workspace.manifest(), workspace.specDir()).selected();
    List<Manifest.Model> models = selected.models().stream().filter(model -> model.set() == ModelSet.DEEP).toList();
    for (String name : names) {
      if (models.stream().noneMatch(model -> model.name().equals(name) || model.system().equals(name))) {
        throw new BadInputException(name + " has nothing in the set \"deep\"; leave out --deep");
      }
    }
    if (models.isEmpty()) {
      throw new BadInputException(
          "no model of " + workspace.specDir().resolve(Manifest.FILE) + " is in the set \"deep\"");
    }
    long end = System.nanoTime() + time.toNanos();
    int exit = Rollcall.VERIFIED;
    for (int i = 0; i < models.size(); i++) {
      Duration share = Duration.ofNanos((end - System.nanoTime()) / (models.size() - i));
      exit = Math.max(exit, explore(models.get(i), share));
    }
    return exit;
  }

  private int explore(Manifest.Model model, Duration time) throws IOException {
    ExplorableSystem.Factory factory = systems.of(model).factory();
    ClosedModel closed = ModelExploration.read(workspace.specDir(), model, factory.sets())
        .filter(read -> read.fits(factory)).orElseThrow(() -> new BadInputException(
            model.name() + " cannot be explored without TLC; take it out of the set \"deep\""));
    Set<String> properties = model.config(workspace.specDir()).properties();
    ClosedExplorer.Options options =
        ClosedExplorer.Options.DEFAULT.withThreads(workspace.threads()).withTime(time).withProperties(properties);
    Exploration found = Workspace.show("deep", model, shown -> Tlc.withActionProperties(
        ModelCheck.runOf(workspace.specDir(), model, ofTlc -> {}),
        evaluators -> Explorer.run(closed, new Checking(factory, evaluators, properties),
            ExploreOptions.ALL.withChecks(EnumSet.of(Check.REFUSAL)), List.of(), options.withProgress(shown))));
    print(model, found);
    if (found.divergence().isEmpty()) {
      return Rollcall.VERIFIED;
    }
    System.out.println(
        found.divergence().get().write(workspace.files().failuresDir(), Rollcall.COMMAND + " verify --deep"));
    return Rollcall.VIOLATION;
  }

  /**
   * A factory that gives each system an evaluator of the action properties. It refuses a system that cannot check all
   * {@code properties}, because no other run checks them in this model.
   */
  record Checking(ExplorableSystem.Factory plain, Supplier<ActionProperties> evaluators, Set<String> properties)
      implements ExplorableSystem.Factory {
    @Override
    public Set<String> variables() {
      return plain.variables();
    }

    @Override
    public synchronized ExplorableSystem start(TraceHeader header, TraceState first) {
      ClosedSystem system = (ClosedSystem) plain.start(header, first);
      Set<String> unchecked = new TreeSet<>(properties);
      unchecked.removeAll(system.properties());
      if (system instanceof ClusterAdapter adapter) {
        ActionProperties formulas = evaluators.get();
        adapter.checkStepsWith(formulas);
        formulas.names().forEach(unchecked::remove);
      }
      if (!unchecked.isEmpty()) {
        system.close();
        throw new UnreplayableTraceException("model " + header.model() + " has properties that --deep cannot check: it "
            + "checks only action properties, and the invariants that the implementation asserts. Remove these from the "
            + "model's configuration, as with: WITHOUT " + String.join(" ", unchecked));
      }
      return system;
    }
  }

  private static void print(Manifest.Model model, Exploration found) {
    RunStats stats = found.tlc().stats();
    double missed = Math.pow((double) stats.distinct(), 2) / Math.pow(2, BITS + 1.0);
    System.out.printf(Locale.ROOT,
        "%s %s (%s): %s, %s performed, %,d refused, %s deep, %s; %.0f s%n",
        found.divergence().isEmpty() ? "ok  " : "FAIL", model.name(), model.about(), count(stats.distinct(), "state"),
        count(found.performed(), "step"),
        found.coverage().refusals().total(), count(stats.depth() - 1, "step"),
        found.passed() ? "explored exhaustively" : "not explored exhaustively", stats.seconds());
    System.out.printf(Locale.ROOT,
        "     the probability that a state was missed is %.1e, since states are identified by %d-bit hashes%n",
        missed, BITS);
  }
}
