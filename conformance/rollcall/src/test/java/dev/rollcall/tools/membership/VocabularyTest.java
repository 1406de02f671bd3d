package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ClosedSystem;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.migration.MigrationFactory;
import dev.rollcall.tools.verify.Production;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the specification and the implementation name the same actions and properties. */
class VocabularyTest {
  private static final Path SPECS = Path.of("..", "..", "tla");
  private static final Manifest MANIFEST = Manifest.read(SPECS);

  /** Returns the names of the actions that occur in the models, as recorded by {@code scripts/rollcall check --pin}. */
  private static Set<String> specified(String system) {
    return MANIFEST.models().stream().filter(model -> model.system().equals(system))
        .flatMap(model -> model.actions().keySet().stream()).collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<GuardedAction<?>> inProduction() {
    return Production.actions(Protocol.standard()).toList();
  }

  private static ClosedSystem start(String system) throws IOException {
    ExplorableSystem.Factory factory = switch (system) {
      case "membership" -> new MembershipFactory();
      case "elections" -> new MigrationFactory(ActorActions.OF_ELECTIONS);
      default -> new MigrationFactory();
    };
    try (TraceStream trace = CommittedTraces.sourcesOf(system).get(0).open()) {
      return (ClosedSystem) factory.start(trace.header(), trace.next());
    }
  }

  @Test
  void every_implemented_action_is_in_the_specification_and_has_a_java_class_of_the_same_name() {
    Set<String> specified = specified("migration");
    specified.addAll(specified("elections"));
    specified.addAll(specified("membership"));
    assertThat(inProduction()).allSatisfy(action -> {
      assertThat(action.name()).isEqualTo(action.getClass().getSimpleName());
      assertThat(specified).as("actions in the models of tla/; add %s there", action.name()).contains(action.name());
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"membership", "migration", "elections"})
  void every_specified_action_is_implemented_and_requires_its_parameters(String system) throws IOException {
    try (ClosedSystem started = start(system)) {
      assertThat(specified(system)).isNotEmpty().allSatisfy(
          action -> assertThatThrownBy(() -> started.perform(action, Map.of()))
              .as("%s is in the specification; list its class in Protocol or ActorActions", action)
              .isInstanceOf(BadParameterException.class));
      for (ActionInstance step : started.instances()) {
        for (String parameter : step.params().keySet()) {
          Map<String, Value> fewer = new HashMap<>(step.params());
          fewer.remove(parameter);
          assertThatThrownBy(() -> started.perform(step.action(), fewer)).as("%s without %s", step, parameter)
              .isInstanceOf(BadParameterException.class);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Crash", "", "nodejoin"})
  void an_action_that_is_not_in_the_specification_is_rejected(String action) throws IOException {
    try (ClosedSystem system = start("membership")) {
      assertThatThrownBy(() -> system.perform(action, Map.of())).isInstanceOf(UnknownActionException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"membership", "migration", "elections"})
  void every_property_checked_in_java_is_also_checked_by_a_model(String system) throws IOException {
    Set<String> checked = MANIFEST.models().stream().flatMap(model -> model.config(SPECS).properties().stream())
        .collect(Collectors.toSet());
    try (ClosedSystem started = start(system)) {
      assertThat(checked).containsAll(started.properties());
    }
  }

  @Test
  void every_property_has_a_comment_for_the_report() {
    Map<String, Set<String>> byModule = Stream.concat(MANIFEST.models().stream(), MANIFEST.proofs().stream())
        .collect(Collectors.groupingBy(Manifest.Configured::module,
            Collectors.flatMapping(entry -> entry.config(SPECS).properties().stream(), Collectors.toSet())));
    Set<String> undescribed = new TreeSet<>();
    byModule.forEach((module, names) -> names.stream().filter(name -> !name.endsWith("TypeOK"))
        .filter(name -> ModuleFiles.definition(SPECS, module, name).orElseThrow().description().isEmpty())
        .forEach(undescribed::add));
    assertThat(undescribed).as("properties without a comment directly above their definition").isEmpty();
  }
}
