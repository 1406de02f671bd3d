package dev.rollcall.tools.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.CodeMutants;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.verify.Production;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that traces kill all mutants of membership and actors, except those that replay cannot detect. */
@Tag("slow")
class ProductionMutantsTest {
  @ParameterizedTest
  @ValueSource(strings = {"membership", "migration"})
  void a_witness_or_a_guard_trace_detects_the_removal_of_each_guard(String system, @TempDir Path out) throws Exception {
    Implementation implementation = Production.systems().of(system);
    List<TraceSource> traces = new ArrayList<>(CommittedTraces.ofGuards(system, _ -> true, out));
    traces.addAll(CommittedTraces.sourcesOf(system));

    assertThat(CodeMutants.replay(implementation.factory(), traces, 1)).as("without a mutation").isEmpty();
    assertThat(implementation.mutants()).filteredOn(Implementation.Mutant::replayable).isNotEmpty()
        .allSatisfy(mutant -> assertThat(CodeMutants.replay(mutant.variant().factory(), traces, 1))
            .as("traces that kill " + mutant.name()).isNotEmpty());
  }
}
