package dev.rollcall.tools.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadTraceConstantException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.runtime.ownership.OwnershipAction;
import dev.rollcall.tools.CommittedTraces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that Ownership.tla and the Java state machine have the same actions and variables. */
class OwnershipAdapterTest {
  private static final Path SPECS = Path.of("..", "..", "tla");
  private static final Manifest MANIFEST = Manifest.read(SPECS);
  private static final List<String> TRANSITIONS =
      Stream.of(OwnershipAction.values()).map(OwnershipAdapter::action).toList();

  private static SpecInfo read(String module, String config) {
    return Tlc.evaluate(TlcRun.of(SPECS, module, SPECS.resolve(config)), Evaluator::spec);
  }

  private static Set<String> actions(SpecInfo spec) {
    return spec.actions().stream().map(SpecInfo.ActionInfo::name).collect(Collectors.toSet());
  }

  private static ExplorableSystem start(Map<String, Value> constants) throws IOException {
    try (TraceStream trace = CommittedTraces.sourcesOf("ownership").get(0).open()) {
      return new OwnershipFactory().start(
          TraceHeader.of("MCOwnership", "test", "test", List.of()).withConstants(constants), trace.next());
    }
  }

  @Test
  void the_single_member_model_has_the_same_actions_and_variables_as_the_java_machine() {
    SpecInfo spec = read("MCOwnership", "OwnershipActorQuick.cfg");

    assertThat(actions(spec)).containsExactlyInAnyOrderElementsOf(TRANSITIONS);
    assertThat(spec.variables()).containsExactlyInAnyOrderElementsOf(new OwnershipFactory().variables());
  }

  @Test
  void the_full_ownership_spec_adds_only_store_and_peer_actions_to_those_of_the_java_state_machine() {
    assertThat(actions(read("OwnershipProperties", "OwnershipProof.cfg"))).containsExactlyInAnyOrderElementsOf(
        Stream.concat(TRANSITIONS.stream(), OwnershipAdapter.OTHER_ACTIONS.stream()).toList());
  }

  @Test
  void the_java_contract_checker_lists_the_same_automatic_actions_as_the_spec() {
    String automatic = ModuleFiles.definition(SPECS, "OwnershipSystem", "Automatic").orElseThrow().text();

    assertThat(Pattern.compile("\\W+").splitAsStream(automatic).skip(1))
        .containsExactlyInAnyOrderElementsOf(StepContract.AUTOMATIC.stream().map(OwnershipAdapter::action).toList());
  }

  @Test
  void each_ownership_property_is_violated_by_a_specification_mutant() {
    Stream<String> broken = MANIFEST.mutants().stream().filter(mutant -> mutant.module().contains("Ownership"))
        .map(Manifest.Mutant::violates);

    assertThat(broken).containsAll(MANIFEST.model("OwnershipFullActor").orElseThrow().config(SPECS).properties())
        .containsAll(MANIFEST.model("OwnershipLiveActor").orElseThrow().config(SPECS).properties());
  }

  @Test
  @Tag("slow")
  void a_mutant_is_generated_for_each_guard_of_a_transition_and_for_each_variable_that_it_changes() {
    List<String> names = OwnershipMutants.all().stream().map(Implementation.Mutant::name).toList();

    assertThat(names).doesNotHaveDuplicates().contains("Step.skips-Mark", "Step.drops-HandOver");
    assertThat(names).filteredOn(name -> name.startsWith("Begin."))
        .containsExactlyInAnyOrder(
            "Begin.scheduled", "Begin.may-begin", "Begin.not-overdue", "Begin.keeps-work", "Begin.keeps-told");
  }

  @Test
  void the_ownership_adapter_names_the_failed_guard_when_it_refuses_a_step() throws IOException {
    try (ExplorableSystem actor = start(Map.of("IsElection", Value.of(false)))) {
      assertThat(actor.perform("Campaign", Map.of())).isEqualTo(StepResult.refused("ELECTION"));
      assertThat(actor.perform("Arrive", Map.of())).isEqualTo(StepResult.refused("ACTIVE"));
    }
  }

  @Test
  @Tag("slow")
  void a_trace_with_an_invalid_constant_or_action_or_parameter_is_rejected() throws IOException {
    assertThatThrownBy(() -> start(Map.of())).isInstanceOf(BadTraceConstantException.class)
        .hasMessageContaining("IsElection");
    try (ExplorableSystem actor = start(Map.of("IsElection", Value.of(false)))) {
      assertThatThrownBy(() -> actor.perform("ACTIVATE", Map.of())).isInstanceOf(UnknownActionException.class);
      assertThatThrownBy(() -> actor.perform("Acquired", Map.of("e", Value.of(0))))
          .isInstanceOf(BadParameterException.class);
    }
  }
}
