package dev.rollcall.tools.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.trace.FileTree;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a new request of membership is checked with actors and elections, although nobody lists it there. */
class NewRequestTest {
  private static final Path SPEC = Path.of("../../tla");

  @Test
  void every_action_of_membership_is_required_in_the_layer_above() {
    assertThat(new MigrationFactory().lowerLayerActions())
        .containsExactlyInAnyOrderElementsOf(Protocol.standard().actions().stream().map(ProtocolAction::name).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ActorsRequests", "ElectionsRequests", "ActorsLiveQuick", "ElectionsLiveQuick"})
  @Tag("slow")
  void the_model_takes_a_new_request(String model, @TempDir Path copy) throws IOException {
    try (Stream<Path> files = FileTree.files(SPEC)) {
      for (Path file : files.toList()) {
        Path target = copy.resolve(SPEC.relativize(file));
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
      }
    }
    Path module = copy.resolve("ClusterMembership.tla");
    Files.writeString(module, Files.readString(module).replace("FaultNames == {", "FaultNames == {\"greet\", ")
        .replace("\nRequests == ", "\nGreet == \"greet\" \\in Faults /\\ UNCHANGED vars\nRequests == Greet \\/ "));

    ModelCheck.Result checked = ModelCheck.run(copy, Manifest.read(copy).model(model).orElseThrow(), _ -> {});

    assertThat(checked.pin().actions().get("Greet")).isPositive();
  }
}
