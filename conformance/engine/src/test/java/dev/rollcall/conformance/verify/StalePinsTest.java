package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a stale pin is compared like any other, but causes only a warning. */
@Tag("slow")
class StalePinsTest extends DoorVerification {
  @BeforeEach
  void markThePinStale() throws IOException {
    keepOneSpecMutant();
    Pins.write(door.directory(), check());
    Pins.markStale(door.directory(), "Small");
  }

  private ModelCheck.Result check() {
    return ModelCheck.run(door.directory(), door.small(), _ -> {});
  }

  @Test
  void a_stale_pin_that_still_holds_is_not_mentioned() {
    Verdict verdict = verify(CORRECT);

    assertThat(verdict.verified()).isTrue();
    assertThat(verdict.messages()).isEmpty();
    assertThat(verdict.notRun()).isEmpty();
    assertThat(check().messages("PIN")).isEmpty();
  }

  @Test
  void a_stale_pin_with_the_same_counts_and_another_digest_causes_a_warning() {
    door.replacing("models.json", door.small().digest(), "0".repeat(32));

    Verdict verdict = verify(CORRECT);

    assertThat(verdict.verified()).isTrue();
    assertThat(verdict.messages()).singleElement().asString().contains("a stale pin no longer holds: Small");
    assertThat(check().messages("PIN")).singleElement().asString().contains("renew it with PIN");
  }
}
