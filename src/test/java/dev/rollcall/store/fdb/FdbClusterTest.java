package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;

/** Tests the condition that runs, skips or fails tests that need a live FoundationDB cluster. */
class FdbClusterTest {

  @Test
  void live_tests_run_if_a_cluster_file_is_set() {
    assertThat(FdbCluster.evaluate("some.cluster", true).isDisabled()).isFalse();
    assertThat(FdbCluster.evaluate("some.cluster", false).isDisabled()).isFalse();
  }

  @Test
  void live_tests_are_skipped_with_a_reason_if_no_cluster_file_is_set() {
    ConditionEvaluationResult result = FdbCluster.evaluate(" ", false);
    assertThat(result.isDisabled()).isTrue();
    assertThat(result.getReason()).hasValue("not run: FDB_CLUSTER_FILE is not set, so there is no FoundationDB");
  }

  @Test
  void a_missing_cluster_file_fails_the_build_if_live_tests_are_required() {
    assertThatIllegalStateException().isThrownBy(() -> FdbCluster.evaluate(null, true))
        .withMessageContaining("-Pfdb").withMessageContaining("FDB_CLUSTER_FILE");
  }
}
