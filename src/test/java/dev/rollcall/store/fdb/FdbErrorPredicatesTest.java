package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbErrors.Meaning;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the error table in {@link FdbErrors} against the native client's error predicates. */
@FdbCluster.Needed
class FdbErrorPredicatesTest {
  private static final Set<Meaning> MAYBE = EnumSet.of(Meaning.UNKNOWN, Meaning.IN_FLIGHT);

  @BeforeEach
  void theClientIsLoaded() {
    try (Store store = FdbCluster.freshStore()) {
      assertThat(store).isNotNull();
    }
  }

  @ParameterizedTest
  @EnumSource(FdbErrors.class)
  void errors_that_foundationdb_classifies_as_maybe_committed_map_to_an_unknown_outcome(FdbErrors error) {
    if (new FDBException("", error.code()).isMaybeCommitted()) {
      assertThat(FdbErrors.duringCommit(error.code())).isIn(MAYBE);
    }
  }

  @ParameterizedTest
  @EnumSource(FdbErrors.class)
  void errors_that_foundationdb_classifies_as_not_committed_never_map_to_an_unknown_outcome(FdbErrors error) {
    if (new FDBException("", error.code()).isRetryableNotCommitted()) {
      assertThat(FdbErrors.duringCommit(error.code())).isIn(Meaning.UNAPPLIED, Meaning.CONFLICT);
    }
  }

  @ParameterizedTest
  @EnumSource(FdbErrors.class)
  void caller_errors_are_not_retryable(FdbErrors error) {
    if (EnumSet.of(Meaning.BAD_ARGUMENT, Meaning.MISUSE).contains(FdbErrors.duringCommit(error.code()))) {
      assertThat(new FDBException("", error.code()).isRetryable()).isFalse();
    }
  }
}
