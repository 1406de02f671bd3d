package dev.rollcall.tools.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the conditions for symmetry reduction apply only to models that use it. If they were ASSUME statements,
 * they would also restrict the proofs.
 */
class ActorSymmetryTest {
  private static final Path SPEC = Path.of("../../tla");

  @TempDir
  private Path temp;

  @Test
  void a_model_with_asymmetric_actors_is_rejected_only_if_it_uses_symmetry_reduction() throws IOException {
    String config = Files.readString(SPEC.resolve("ActorsQuick.cfg")).replace("Actors = {a1}", "Actors = {a1, a2}")
        .replace("Releasable = {}", "Releasable = {a1}").replace("Forgettable = {}", "Forgettable = {a2}")
        .replace("MaxViewNumber = 3", "MaxViewNumber = 0");
    assertThat(check(config.replace("SYMMETRY ActorSymmetry", ""))).isInstanceOf(Outcome.Passed.class);
    assertThat(ModelCheck.describe(check(config))).contains("ActorSymmetry needs Releasable and Forgettable");
  }

  private Outcome check(String config) throws IOException {
    Path file = Files.writeString(temp.resolve("Some.cfg"), config);
    return Tlc.check(TlcRun.of(SPEC, "MCActorMigration", file)).outcome();
  }
}
