package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.mutate.SpecMutants;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.tools.harness.ModelConstants;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the Java versions of the TLA+ action properties reject the same steps as TLC. Accepted steps are not
 * tested here, because state exploration covers them.
 */
@Tag("slow")
class StepPropertiesTest {
  private static final Path SPEC = Path.of("../../tla");

  @TempDir
  private Path temp;

  /** Returns the first specification mutant that violates each action property, and those of a partial outage. */
  static Stream<Manifest.Mutant> mutants() {
    StepProperties all =
        new StepProperties(new ModelConstants(List.of(), Map.of(), 1, Set.of(), Set.of(), Set.of(), 1, 1));
    List<Manifest.Mutant> mutants = Manifest.read(SPEC).mutants();
    Stream<Manifest.Mutant> firsts = all.names().stream().map(property -> mutants.stream()
        .filter(mutant -> mutant.violates().equals(property) && mutant.module().startsWith("MC")).findFirst()
        .orElseThrow(() -> new AssertionError("no mutant breaks " + property)));
    return Stream.concat(firsts, mutants.stream().filter(mutant -> mutant.name().endsWith(".cut")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutants")
  void each_java_action_property_rejects_the_same_step_as_tlc(Manifest.Mutant mutant) {
    CheckResult result = new SpecMutants(SPEC, temp).runWithoutBaseline(mutant).result();
    assertThat(result.outcome()).isInstanceOf(Outcome.Violated.class);
    List<TraceState> steps = ((Outcome.Violated) result.outcome()).counterexample().steps();
    TraceState first = steps.get(0);
    TraceHeader header =
        TraceHeader.of("M", "M", "TLC", List.copyOf(first.vars().keySet())).withConstants(result.spec().constants());
    StepProperties checks = new StepProperties(ModelConstants.of(header, first));
    for (int i = 1; i < steps.size(); i++) {
      List<String> violated = checks.violatedBy(steps.get(i - 1).vars(), steps.get(i).vars()).stream()
          .map(InvariantViolation::name).toList();
      if (i < steps.size() - 1) {
        assertThat(violated).as("step %d", i).doesNotContain(mutant.violates());
      } else {
        assertThat(violated).contains(mutant.violates());
      }
    }
  }
}
