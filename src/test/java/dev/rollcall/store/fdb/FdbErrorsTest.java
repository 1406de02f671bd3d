package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.StoreRefusedException;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.fdb.FdbErrors.Meaning;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the translation of FoundationDB's error codes, without the native client. */
class FdbErrorsTest {
  private static final int UNLISTED = 1500;

  @Test
  void each_error_code_is_listed_once() {
    assertThat(Arrays.stream(FdbErrors.values()).map(FdbErrors::code)).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource(FdbErrors.class)
  void a_read_error_never_maps_to_a_commit_outcome(FdbErrors error) {
    assertThat(FdbErrors.duringRead(error.code())).isIn(Meaning.UNAPPLIED, Meaning.BAD_ARGUMENT, Meaning.MISUSE);
  }

  @ParameterizedTest
  @EnumSource(FdbErrors.class)
  void caller_errors_are_classified_the_same_for_reads_and_commits(FdbErrors error) {
    EnumSet<Meaning> faults = EnumSet.of(Meaning.BAD_ARGUMENT, Meaning.MISUSE);
    Meaning read = FdbErrors.duringRead(error.code());
    Meaning commit = FdbErrors.duringCommit(error.code());
    assertThat(faults.contains(read) || faults.contains(commit)).isEqualTo(read == commit && faults.contains(read));
  }

  @Test
  void an_unlisted_commit_error_means_that_the_commit_may_still_be_in_flight() {
    assertThat(FdbErrors.duringCommit(UNLISTED)).isEqualTo(Meaning.IN_FLIGHT);
    assertThat(FdbErrors.duringRead(UNLISTED)).isEqualTo(Meaning.UNAPPLIED);
  }

  @Test
  void errors_map_to_the_exception_types_of_the_store_interface() {
    FDBException error = new FDBException("it says", UNLISTED);
    assertThat(FdbErrors.exception(Meaning.BAD_ARGUMENT, error, "a call"))
        .isInstanceOf(IllegalArgumentException.class).hasCause(error);
    assertThat(FdbErrors.exception(Meaning.MISUSE, error, "a call"))
        .isInstanceOf(IllegalStateException.class).hasCause(error);
    assertThat(FdbErrors.exception(Meaning.UNAPPLIED, error, "a call"))
        .isInstanceOf(StoreUnavailableException.class).hasCause(error)
        .hasMessage("a call: FoundationDB: it says (1500)");
  }

  @ParameterizedTest
  @EnumSource(names = {"TENANT_NAME_REQUIRED", "DATABASE_LOCKED", "PERMISSION_DENIED"})
  void an_error_that_needs_an_operator_is_a_refusal(FdbErrors error) {
    assertThat(FdbErrors.ofRead(new FDBException("it says", error.code()), "a call"))
        .isInstanceOf(StoreRefusedException.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"TRANSACTION_TIMED_OUT", "PROCESS_BEHIND", "TAG_THROTTLED"})
  void an_error_that_may_pass_is_not_a_refusal(FdbErrors error) {
    assertThat(FdbErrors.ofRead(new FDBException("it says", error.code()), "a call"))
        .isExactlyInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void only_foundationdb_errors_are_translated_to_store_exceptions() {
    FDBException error = new FDBException("it says", UNLISTED);
    assertThat(FdbErrors.cause(new CompletionException(error))).isSameAs(error);
    CompletionException other = new CompletionException(new IllegalStateException("a bug"));
    assertThatThrownBy(() -> FdbErrors.cause(other)).isSameAs(other);
  }
}
