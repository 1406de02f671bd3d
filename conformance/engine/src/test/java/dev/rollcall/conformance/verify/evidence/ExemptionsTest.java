package dev.rollcall.conformance.verify.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Manifest.Evidence;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExemptionsTest {
  private static final String REASON = "nobody enters";
  private DoorSpec door;

  @BeforeEach
  void copyTheSpec(@TempDir Path temp) {
    door = DoorSpec.in(temp);
  }

  private String advisedEntry(String reason) {
    String advice = new Exemptions(door.manifest(), "door", Evidence.liveness).advice("Release");
    return advice.substring(advice.indexOf('{')).replace("...", reason);
  }

  private Manifest listing(String... entries) {
    return door.replacing("models.json", "\"models\":",
        "\"exemptions\": [" + String.join(", ", entries) + "], \"models\":").manifest();
  }

  @Test
  void the_advised_entry_exempts_one_name_of_one_system_from_one_kind_of_evidence() {
    Manifest manifest = listing(advisedEntry(REASON));
    assertThat(new Exemptions(manifest, "door", Evidence.liveness).contains("Release")).isTrue();
    assertThat(new Exemptions(manifest, "door", Evidence.liveness).contains("Acquire")).isFalse();
    assertThat(new Exemptions(manifest, "door", Evidence.faults).contains("Release")).isFalse();
    assertThat(new Exemptions(manifest, "gate", Evidence.liveness).contains("Release")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"...", "", "  ", "TODO"})
  void a_blank_or_placeholder_reason_is_rejected(String reason) {
    assertThatThrownBy(() -> listing(advisedEntry(reason)))
        .hasMessageContaining("line 2: exemption Release: \"reason\" must be a sentence");
  }

  @Test
  void a_duplicate_and_an_unknown_system_or_kind_of_evidence_are_rejected() {
    String entry = advisedEntry(REASON);
    assertThatThrownBy(() -> listing(entry, entry, entry.replace("door", "gate"), entry.replace("liveness", "live")))
        .hasMessageContainingAll("it is listed twice", "\"system\" is \"gate\"; it must be one of [door]",
            "\"from\" is \"live\"; it must be one of [exploration, ");
  }

  @Test
  void an_exemption_is_invalid_if_its_evidence_exists_or_its_name_is_unknown() {
    Exemptions exemptions = new Exemptions(listing(advisedEntry(REASON)), "door", Evidence.liveness);
    assertThat(exemptions.invalid("Release"::equals, name -> false)).isEmpty();
    assertThat(exemptions.invalid("Release"::equals, "Release"::equals)).singleElement().asString()
        .contains("(nobody enters), but that evidence exists");
    assertThat(exemptions.invalid("Acquire"::equals, name -> false)).singleElement().asString()
        .contains("nothing of that name needs that evidence");
  }
}
