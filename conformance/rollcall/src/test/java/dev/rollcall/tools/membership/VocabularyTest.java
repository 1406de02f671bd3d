package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.ClosedSystem;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.migration.MigrationFactory;
import dev.rollcall.tools.migration.MigrationMutants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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

/** The specification, production and the manual know the same actions, guards and properties. */
class VocabularyTest {
  private static final Path SPECS = Path.of("..", "..", "tla");
  private static final Manifest MANIFEST = Manifest.read(SPECS);

  /** Returns the names of the actions that the models take, as {@code scripts/rollcall check --pin} wrote them. */
  private static Set<String> specified(String system) {
    return MANIFEST.models().stream().filter(model -> model.system().equals(system))
        .flatMap(model -> model.actions().keySet().stream()).collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<GuardedAction<?>> inProduction() {
    return Stream.of(Protocol.standard().actions(), ActorActions.STANDARD.all(), ActorActions.OF_ELECTIONS.all())
        .<GuardedAction<?>>flatMap(List::stream).toList();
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
  void when_production_has_an_action_then_the_specification_has_it_and_a_class_bears_its_name() {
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
  void when_the_specification_has_an_action_then_production_takes_it_with_its_parameters(String system)
      throws IOException {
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
  void when_the_specification_lacks_an_action_then_it_is_refused(String action) throws IOException {
    try (ClosedSystem system = start("membership")) {
      assertThatThrownBy(() -> system.perform(action, Map.of())).isInstanceOf(UnknownActionException.class);
    }
  }

  @Test
  void when_production_checks_a_guard_then_a_mutant_of_the_specification_lacks_it() {
    List<String> ofSpec = MANIFEST.mutants().stream().map(Manifest.Mutant::name).toList();
    assertThat(
        Stream.of(ProductionMutants.all(), MigrationMutants.all(), MigrationMutants.ofElections()).flatMap(List::stream)
            .filter(Implementation.Mutant::replayable).map(Implementation.Mutant::name))
        .as("mutants of the specification in tla/models.json").isSubsetOf(ofSpec);
  }

  @ParameterizedTest
  @ValueSource(strings = {"membership", "migration", "elections"})
  void when_production_is_asked_for_a_property_then_the_specification_has_it(String system) throws IOException {
    Set<String> checked = MANIFEST.models().stream().flatMap(model -> model.config(SPECS).properties().stream())
        .collect(Collectors.toSet());
    try (ClosedSystem started = start(system)) {
      assertThat(checked).containsAll(started.properties());
    }
  }

  @Test
  void when_there_is_an_action_refusal_or_property_then_the_manual_explains_it() throws IOException {
    String manual = Files.readString(Path.of("..", "..", "docs", "concepts", "protocol.md"))
        + Files.readString(Path.of("..", "..", "docs", "reference", "properties.md"));
    Stream<String> properties = MANIFEST.models().stream()
        .flatMap(model -> model.config(SPECS).properties().stream()).filter(name -> !name.endsWith("TypeOK"));
    assertThat(Stream
        .of(specified("membership").stream(), specified("migration").stream(), specified("elections").stream(),
            Arrays.stream(Refusal.values()).map(Enum::name), properties)
        .flatMap(names -> names).distinct()).allSatisfy(
            name -> assertThat(manual).as("docs/concepts/protocol.md").containsPattern("\\b" + name + "\\b"));
  }
}
