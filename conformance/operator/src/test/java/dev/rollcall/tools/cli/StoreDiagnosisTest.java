package dev.rollcall.tools.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.StoreUnavailableException;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoreDiagnosisTest {
  private static final StoreDiagnosis STOPPED = () -> List.of("It is stopped.");

  private static void failWith(RuntimeException failure) {
    STOPPED.explaining("; try again", () -> {
      throw failure;
    });
  }

  static List<RuntimeException> outages() {
    RuntimeException outage = new StoreUnavailableException("timed out");
    RuntimeException withFailedCleanup = new IllegalStateException("some actors are still not running");
    withFailedCleanup.addSuppressed(outage);
    return List.of(outage, new CompletionException(outage), withFailedCleanup,
        new OutcomeUnknownException("timed out"));
  }

  @ParameterizedTest
  @MethodSource("outages")
  void an_outage_is_reported_with_the_advice_and_the_findings(RuntimeException failure) {
    assertThatThrownBy(() -> failWith(failure)).isInstanceOf(BadInputException.class).hasMessage(
        "the store cannot be reached: timed out; try again" + System.lineSeparator() + "  It is stopped.");
  }

  @Test
  void another_failure_is_not_blamed_on_the_store() {
    RuntimeException bug = new IllegalStateException(new ArithmeticException());
    assertThatThrownBy(() -> failWith(bug)).isSameAs(bug);
  }
}
