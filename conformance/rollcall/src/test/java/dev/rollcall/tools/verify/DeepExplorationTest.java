package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.mutate.SpecMutants;
import dev.rollcall.conformance.tlc.ActionProperties;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.mutants.ProductionMutants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the specification's action properties are checked on steps that TLC has not generated. */
@Tag("slow")
class DeepExplorationTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final Manifest MANIFEST = Manifest.read(SPEC);

  @TempDir
  private Path temp;

  private static TlcRun runOf(String model) {
    return ModelCheck.runOf(SPEC, MANIFEST.model(model).orElseThrow(), shown -> {});
  }

  /** Returns the first specification mutant that violates each action property, and those of a partial outage. */
  static Stream<Manifest.Mutant> mutants() {
    List<String> names = Tlc.withActionProperties(runOf("FourNodes"), evaluators -> evaluators.get().names());
    assertThat(names).contains("MinorityDecidesNothing");
    List<Manifest.Mutant> mutants = MANIFEST.mutants();
    Stream<Manifest.Mutant> firsts = names.stream().map(property -> mutants.stream()
        .filter(mutant -> mutant.violates().equals(property) && mutant.module().startsWith("MC")).findFirst()
        .orElseThrow(() -> new AssertionError("no mutant breaks " + property)));
    return Stream.concat(firsts, mutants.stream().filter(mutant -> mutant.name().endsWith(".cut")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutants")
  void each_action_property_rejects_the_same_step_as_in_model_checking(Manifest.Mutant mutant) throws IOException {
    CheckResult result = new SpecMutants(SPEC, temp).runWithoutBaseline(mutant).result();
    assertThat(result.outcome()).isInstanceOf(Outcome.Violated.class);
    List<TraceState> steps = ((Outcome.Violated) result.outcome()).counterexample().steps();
    Path cfg = Files.writeString(temp.resolve("Only.cfg"), mutant.config(SPEC).checkingOnly(mutant.violates()));
    List<Integer> rejected = Tlc.withActionProperties(TlcRun.of(SPEC, mutant.module(), cfg), evaluators -> {
      ActionProperties formulas = evaluators.get();
      return IntStream.range(1, steps.size())
          .filter(i -> !formulas.violatedBy(steps.get(i - 1).vars(), steps.get(i).vars()).isEmpty()).boxed().toList();
    });
    assertThat(rejected).containsExactly(steps.size() - 1);
  }

  @Test
  void a_missing_guard_that_only_an_action_property_needs_is_found_without_a_state_graph() {
    TlcRun run = runOf("QuickSplit");
    ClosedModel model = ClosedModel.read(run, "QuickSplit", Set.of()).orElseThrow();
    MembershipFactory flawed = new MembershipFactory(ProductionMutants.protocols().get("MarkNodeFailed.quorum"));
    Set<String> properties = Set.of("NoSplitBrain", "MinorityDecidesNothing");
    ClosedExplorer.Options options = ClosedExplorer.Options.DEFAULT.withThreads(2).withProperties(properties);
    Exploration found = Tlc.withActionProperties(run,
        evaluators -> Explorer.run(model, new DeepExploration.Checking(flawed, evaluators, properties),
            ExploreOptions.ALL.withChecks(Set.of(Check.REFUSAL)), List.of(), options));
    assertThat(found.divergence().orElseThrow().text("")).contains("MinorityDecidesNothing", "MarkNodeFailed");
  }

  @Test
  void the_deep_models_list_only_properties_that_can_be_checked_without_tlc() throws IOException {
    CommandRun run =
        CommandRun.of("verify", "--deep", "--minutes", "1", "--spec=" + withSmallBounds(), "--out=" + temp);

    assertThat(run.exit()).as(run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(run.out()).contains("ok   HigherBounds", "ok   FourNodes");
  }

  private Path withSmallBounds() throws IOException {
    Path copy = temp.resolve("tla");
    PathUtils.copyDirectory(SPEC, copy);
    Path configs = copy.resolve("configs/membership.cfgs");
    Files.writeString(configs, Files.readString(configs).replace("MaxViewNumber = 6", "MaxViewNumber = 0"));
    return copy;
  }
}
