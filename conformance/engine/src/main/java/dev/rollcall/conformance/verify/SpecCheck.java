package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessages;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.WalkOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Rejects a spec that does not parse or omits a variable, before every job fails on it. */
final class SpecCheck {
  private final Plan plan;
  private final VerifyOptions options;
  private final List<SimulationStage> simulations;

  SpecCheck(Plan plan, List<SimulationStage> simulations) {
    this.plan = plan;
    this.options = plan.options();
    this.simulations = simulations;
  }

  /**
   * Has TLC load an entry, and take a single step.
   *
   * @throws BadSpecException if it cannot
   */
  void requireReadable(Manifest.Configured entry) throws IOException {
    TlcMessages messages = new TlcMessages();
    TlcRun run = entry.runIn(options.specDir()).withMessages(messages);
    if (Tlc.walk(run, new WalkOptions(options.seed(), 1, 1)).outcome() instanceof Outcome.SpecError error) {
      requireNoOmissions();
      throw new BadSpecException(ModelCheck.describe(error)
          + messages.all().stream().map(message -> "\n" + message).collect(Collectors.joining()));
    }
  }

  /** Lists all omitted variables in all modules. TLC reports only the first, and without its line. */
  void requireNoOmissions() throws IOException {
    List<TlcRun> runs = new ArrayList<>();
    plan.scope().selected().models().forEach(model -> runs.add(model.runIn(options.specDir())));
    for (SimulationStage stage : simulations) {
      runs.addAll(stage.whyNot(options).isEmpty() ? stage.specifications(options) : List.of());
    }
    Set<String> modules = new HashSet<>();
    String omissions = runs.stream().filter(run -> modules.add(run.rootModule())).flatMap(SpecVariables::omissions)
        .distinct().collect(Collectors.joining("\n"));
    if (!omissions.isEmpty()) {
      throw new BadSpecException(omissions);
    }
  }
}
