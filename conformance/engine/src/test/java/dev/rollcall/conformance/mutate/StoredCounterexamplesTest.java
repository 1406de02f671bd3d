package dev.rollcall.conformance.mutate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.tlc.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredCounterexamplesTest {
  private static final String FILE = "mutants/counterexamples.json";
  private static final List<String> BOTH_ENTER = List.of("Acquire(c = c1)", "Acquire(c = c2)");

  private DoorSpec door;
  private SpecMutants mutants;
  private Manifest.Mutant free;

  @BeforeEach
  void copyTheSpec(@TempDir Path temp) {
    door = DoorSpec.in(temp);
    mutants = new SpecMutants(door.directory(), temp.resolve("work"));
    free = door.manifest().mutants().get(0);
  }

  @Test
  void a_counterexample_is_stored_and_kills_its_mutant_again() throws IOException {
    door.with(FILE, "{\"Gone.guard\": [], \"Acquire.limit\": [\"Release(c = c1)\"]}");
    Outcome.Violated found = (Outcome.Violated) mutants.run(free).result().outcome();
    StoredCounterexamples.read(door.directory())
        .write(Map.of(free.name(), found.counterexample()), List.of("Acquire.free", "Acquire.limit"));

    StoredCounterexamples stored = StoredCounterexamples.read(door.directory());
    assertThat(stored.of("Acquire.free")).contains(BOTH_ENTER);
    assertThat(stored.of("Acquire.limit")).isPresent();
    assertThat(stored.of("Gone.guard")).isEmpty();
    assertThat(mutants.follow(free, BOTH_ENTER).orElseThrow().killed()).isTrue();
  }

  @Test
  void steps_that_violate_nothing_kill_nothing() {
    assertThat(mutants.follow(free, List.of("Acquire(c = c1)", "Release(c = c1)"))).isEmpty();
  }

  @Test
  void steps_that_violate_the_property_without_the_mutation_kill_nothing() {
    door.replacing("Door.tla", "Cardinality(holder) <= 1", "holder = {}");
    assertThat(mutants.follow(free, BOTH_ENTER)).isEmpty();
  }

  @Test
  void a_file_in_another_encoding_reads_alike() throws IOException {
    Files.writeString(door.file(FILE), "{\r\n\"Acquire.free\": [\"Step\"]\r\n}", StandardCharsets.UTF_16);
    assertThat(StoredCounterexamples.read(door.directory()).of("Acquire.free")).contains(List.of("Step"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "[]", "{\"a\": null}", "{\"a\": [null]}", "{\"a\": {}}", "<<<<<<< HEAD"})
  void a_damaged_file_is_refused_with_the_remedy(String text) {
    door.with(FILE, text);
    assertThatThrownBy(() -> StoredCounterexamples.read(door.directory())).isInstanceOf(BadManifestException.class)
        .hasMessageContainingAll("counterexamples.json", "mutants --pin");
  }
}
