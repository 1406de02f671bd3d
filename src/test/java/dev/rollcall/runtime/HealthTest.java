package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import dev.rollcall.store.CommitOutcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each thing that can be wrong with a member shows under its code, and no longer once it is right again. */
class HealthTest {
  private final ThreadedCluster cluster = new ThreadedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  private ThreadedMember joined() throws Exception {
    ThreadedMember n1 = cluster.joined(1).get(0);
    n1.awaitHealthy();
    return n1;
  }

  @Test
  void a_store_that_is_away_and_the_lease_that_ends_meanwhile() throws Exception {
    ThreadedMember n1 = joined();
    n1.link().cut();
    n1.awaitComplaint(Code.STORE_UNREACHABLE);
    n1.awaitComplaint(Code.LEASE_OVER);
    assertThat(n1.member().health().isHealthy()).isFalse();
    n1.link().heal();
    n1.awaitHealthy();
  }

  @Test
  void a_store_that_is_closed() throws Exception {
    ThreadedMember n1 = joined();
    n1.link().onCall(call -> {
      throw new IllegalStateException("the store is closed");
    });
    n1.awaitComplaint(Code.STEP_FAILED);
    n1.awaitComplaint(Code.LEASE_OVER);
    assertThat(n1.member().health().storeReachable()).isFalse();
    assertThat(n1.member().health().complaints())
        .anySatisfy(complaint -> assertThat(complaint.text()).contains("IllegalStateException: the store is closed"));
    assertThat(n1.member().isPrimary()).isFalse();
    n1.link().onCall(call -> {});
    n1.awaitHealthy();
    Await.until("it is primary again", () -> n1.member().isPrimary());
  }

  @Test
  void a_step_that_nobody_knows_the_outcome_of() throws Exception {
    ThreadedMember n1 = joined();
    n1.link().tells(outcome -> {
      n1.link().cut();
      return CommitOutcome.Unknown.INSTANCE;
    });
    n1.awaitComplaint(Code.STEP_UNSETTLED);
    n1.link().tells(outcome -> outcome);
    n1.link().heal();
    n1.awaitHealthy();
  }

  @Test
  void a_store_that_is_slow() throws Exception {
    ThreadedMember n1 = joined();
    n1.link().onCall(call -> {
      if (call.name().equals("tryCommit")) {
        Await.pass(MemberSettings.of(ThreadedCluster.CONFIG).heartbeatInterval());
      }
    });
    n1.awaitComplaint(Code.STORE_SLOW);
    n1.link().onCall(call -> {});
    n1.awaitHealthy();
  }

  @Test
  void probes_that_fail() throws Exception {
    SwitchedProbes probes = new SwitchedProbes();
    ThreadedMember n1 = cluster.start("n1", builder -> builder.probes(probes));
    Await.result(n1.member().join());
    n1.awaitHealthy();
    probes.complain("no host can be looked up");
    assertThat(n1.member().health().complaints())
        .contains(new Complaint(Code.PROBES_FAILING, "no host can be looked up"));
    probes.complain();
    n1.awaitHealthy();
  }
}
