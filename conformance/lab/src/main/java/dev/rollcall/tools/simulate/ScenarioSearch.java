package dev.rollcall.tools.simulate;

import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario.Outcome;
import java.util.List;
import java.util.Optional;

/** Runs one scenario with consecutive seeds, up to its first failure. One thread at a time may use it. */
final class ScenarioSearch {
  private final GuaranteeScenario scenario;
  private final MemberBuild build;
  private final long firstSeed;
  private long runs;
  private Optional<Outcome> failure = Optional.empty();

  ScenarioSearch(GuaranteeScenario scenario, MemberBuild build, long firstSeed) {
    this.scenario = scenario;
    this.build = build;
    this.firstSeed = firstSeed;
  }

  /** Runs each variant with this many further seeds. */
  void advance(int seedsEach) {
    List<Outcome> outcomes = scenario.runVariants(build, firstSeed + runs, seedsEach);
    runs += outcomes.size();
    failure = Optional.of(outcomes.getLast()).filter(last -> last.failure().isPresent());
  }

  String name() {
    return scenario.name();
  }

  long runs() {
    return runs;
  }

  Optional<Outcome> failure() {
    return failure;
  }
}
