package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.ModelSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosedModelCacheTest {
  @TempDir
  private Path temp;

  private Optional<ClosedModel> read(DoorSpec door) throws IOException {
    VerifyOptions options =
        new VerifyOptions(door.directory(), temp, temp.resolve("out"), ModelSet.QUICK, 1, 1, "rollcall", false, false);
    Systems systems = new Systems(Map.of("door", DoorVerification.CORRECT));
    return new Explorations(Plan.choose(options, systems, List.of())).read(door.small(), Set.of("1..MaxUses"));
  }

  @Test
  void a_model_is_loaded_once_per_version_of_the_spec() throws IOException {
    DoorSpec door = DoorSpec.in(temp);
    Optional<ClosedModel> first = read(door);
    assertThat(first).isPresent();
    assertThat(read(door)).isEqualTo(first);
    assertThat(temp.resolve("out/kept").toFile().list()).hasSize(1);
    door.replacing("Small.cfg", "MaxUses = 2", "MaxUses = 3");
    assertThat(read(door)).isPresent().isNotEqualTo(first);
  }
}
