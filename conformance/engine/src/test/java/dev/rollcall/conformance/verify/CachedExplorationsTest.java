package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes each input of an exploration that is cached by its graph, except the code; see {@code CacheKeysTest}. */
class CachedExplorationsTest extends DoorVerification {
  private static final String JOB = "Small with faults and mutants";
  private static final String LIMIT = "uses[c] < MaxUses";

  private boolean isReused(ExploreOptions checks, Implementation code) throws IOException {
    Explorations explorations =
        new Explorations(Plan.choose(options("out", 1), new Systems(Map.of("door", code)), List.of()));
    Optional<GraphDigest> digest = ModelCheck.run(door.directory(), door.small(), _ -> {}).digest();
    explorations.explore(door.small(), digest, checks, true, _ -> {});
    return explorations.wasReused(door.small());
  }

  private boolean isReused() throws IOException {
    return isReused(ExploreOptions.ALL, CORRECT);
  }

  @Test
  @Tag("slow")
  void an_edit_that_keeps_the_graph_reuses_the_exploration_and_gives_the_same_verdict() throws IOException {
    keepOneSpecMutant();
    verify(CORRECT);
    door.replacing("Door.tla", LIMIT, "MaxUses > uses[c]");

    Verdict cached = verify(CORRECT);

    assertThat(cached.kept()).contains(JOB);
    assertThat(cached).usingRecursiveComparison().ignoringFieldsMatchingRegexes("kept", ".*seconds")
        .isEqualTo(verify(CORRECT, options("out", 1, false, true)));
  }

  @Test
  void another_graph_is_explored_and_its_divergence_is_not_cached() throws IOException {
    assertThat(List.of(isReused(), isReused())).containsExactly(false, true);
    door.replacing("Door.tla", LIMIT, "uses[c] < 1");
    assertThat(List.of(isReused(), isReused())).containsOnly(false);
  }

  @Test
  @Tag("slow")
  void other_constants_are_explored_even_if_the_graph_is_the_same() throws IOException {
    door.replacing("Door.tla", LIMIT, "uses[c] < 2");
    isReused();
    door.replacing("Small.cfg", "MaxUses = 2", "MaxUses = 3");
    assertThat(isReused()).isFalse();
  }

  @Test
  @Tag("slow")
  void other_checks_mutants_or_fields_of_the_model_are_explored() throws IOException {
    isReused();
    assertThat(isReused(ExploreOptions.ALL.without(Check.TORN_STEP), CORRECT)).isFalse();
    assertThat(isReused(ExploreOptions.ALL.sampling(), CORRECT)).isFalse();
    assertThat(isReused(ExploreOptions.ALL.skippingEqualWork(), CORRECT)).isFalse();
    assertThat(isReused(ExploreOptions.ALL, new Implementation(Door.factory(), List.of(NO_LIMIT)))).isFalse();
    door.replacing("models.json", "\"covering\": true", "\"covering\": false");
    assertThat(isReused()).isFalse();
  }

  @Test
  @Tag("slow")
  void an_exploration_in_lockstep_with_tlc_is_not_cached_by_its_graph() throws IOException {
    door.replacing("Door.tla", "Next ==", "Any == TRUE\nNext ==")
        .replacing("Small.cfg", "INVARIANTS", "CONSTRAINT Any\nINVARIANTS");
    assertThat(List.of(isReused(), isReused())).containsOnly(false);
  }
}
