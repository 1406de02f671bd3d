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
  void replaying_a_stored_counterexample_kills_its_mutant() throws IOException {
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
  void a_stored_counterexample_that_violates_no_property_does_not_kill_the_mutant() {
    assertThat(mutants.follow(free, List.of("Acquire(c = c1)", "Release(c = c1)"))).isEmpty();
  }

  @Test
  void a_stored_counterexample_that_also_applies_to_the_unmutated_spec_does_not_kill_the_mutant() {
    door.replacing("Door.tla", "Cardinality(holder) <= 1", "holder = {}");
    assertThat(mutants.follow(free, BOTH_ENTER)).isEmpty();
  }

  @Test
  void a_counterexample_file_in_utf16_is_read_correctly() throws IOException {
    Files.writeString(door.file(FILE), "{\r\n\"Acquire.free\": [\"Step\"]\r\n}", StandardCharsets.UTF_16);
    assertThat(StoredCounterexamples.read(door.directory()).of("Acquire.free")).contains(List.of("Step"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "[]", "{\"a\": null}", "{\"a\": [null]}", "{\"a\": {}}", "<<<<<<< HEAD"})
  void a_corrupt_counterexample_file_is_rejected_with_the_advice_to_restore_it(String text) {
    door.with(FILE, text);
    assertThatThrownBy(() -> StoredCounterexamples.read(door.directory())).isInstanceOf(BadManifestException.class)
        .hasMessageContainingAll("counterexamples.json", "restore it");
  }
}
