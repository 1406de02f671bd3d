package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModelExploration;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the case in which the Java version of a TLA+ action property forbids a step that the spec allows. */
class StepPropertyCopiesTest extends DoorVerification {
  private static final Implementation STALE =
      new Implementation(Door.factory(Door.Flaw.STALE_PROPERTY), List.of(NO_FREE));

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void an_outdated_java_copy_of_a_spec_property_is_reported_whether_or_not_a_state_graph_digest_is_recorded(
      boolean isPinned)
      throws IOException {
    if (isPinned) {
      Manifest.pin(door.directory(), ModelCheck.run(door.directory(), door.small(), shown -> {}));
    }
    assertThat(door.small().digestOf(door.directory()).isPresent()).isEqualTo(isPinned);
    assertOnlyProblem(verify(STALE, options("out", 1, true, false)), "UsesNeverFall: the copy in Door");
  }

  private ModelExploration besideTlc() {
    return ModelExploration.inLockstep(door.directory(), door.small(), 1, STALE.factory(), ExploreOptions.ALL,
        List.of(), shown -> {});
  }

  @Test
  void an_outdated_java_copy_of_a_spec_property_causes_a_failure_only_if_the_model_checks_the_property() {
    assertThat(besideTlc().exploration().divergence().orElseThrow().text("")).contains("UsesNeverFall");
    door.replacing(door.small().cfg(), "UsesNeverFall", "");
    assertThat(besideTlc().passed()).isTrue();
  }
}
