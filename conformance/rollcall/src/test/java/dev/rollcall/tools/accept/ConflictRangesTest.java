package dev.rollcall.tools.accept;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the committed footprints against the witness traces. The library's tests check further scenarios. */
class ConflictRangesTest {
  private static final Path SPEC = Path.of("../../tla");

  @Test
  void each_action_accesses_exactly_the_keys_of_its_committed_footprint() throws IOException {
    Map<Path, String> tables = new ProjectFiles(SPEC, Path.of("../traces")).footprints(Scope.all(Manifest.read(SPEC)));
    for (Map.Entry<Path, String> table : tables.entrySet()) {
      if (System.getProperty("rollcall.footprints.write") != null) {
        Files.writeString(table.getKey(), table.getValue());
      }
      assertThat(table.getKey()).as("scripts/verify --quick --accept updates it").hasContent(table.getValue());
    }
    assertThat(tables.values().stream().flatMap(String::lines)).as("each action needs a witness that enables it")
        .containsAll(Protocol.standard().actions().stream().map(ProtocolAction::name).toList())
        .containsAll(ActorActions.STANDARD.all().stream().map(ActorAction::name).toList());
  }
}
