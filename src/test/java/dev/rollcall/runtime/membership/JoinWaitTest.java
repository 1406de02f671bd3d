package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.Await;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.runtime.ThreadedCluster;
import dev.rollcall.runtime.ThreadedMember;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** While a join waits, health says for what. */
class JoinWaitTest {
  private final ThreadedCluster cluster = new ThreadedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  private static String waitingFor(ThreadedMember member) {
    return member.member().health().waitingFor().orElse("nothing");
  }

  private static void awaitWaitingFor(ThreadedMember member, String start) {
    Await.until(() -> "it waits for " + start + ", not for " + waitingFor(member),
        () -> waitingFor(member).startsWith(start));
  }

  private static void awaitMember(ThreadedMember member, CompletableFuture<MembershipView> joined) throws Exception {
    Await.result(joined);
    assertThat(member.member().state()).isEqualTo(NodeState.ACTIVE);
    Await.until(() -> "it waits for nothing, not for " + waitingFor(member),
        () -> waitingFor(member).equals("nothing"));
  }

  @Test
  void a_join_waits_for_the_store() throws Exception {
    ThreadedMember n1 = cluster.start("n1");
    assertThat(waitingFor(n1)).isEqualTo("nothing");
    n1.link().cut();
    var joined = n1.member().join();
    awaitWaitingFor(n1, "the store, which cannot be reached");
    assertThat(n1.member().health().storeReachable()).isFalse();
    n1.link().heal();
    awaitMember(n1, joined);
  }

  @Test
  void a_join_waits_for_another_process_and_says_which_and_until_when() throws Exception {
    cluster.joined(1);
    ThreadedMember first = cluster.start("n2");
    Await.result(first.member().join());
    ThreadedMember second = cluster.start("n2");
    var joined = second.member().join();
    awaitWaitingFor(second, "another process of n2 lives: incarnation " + cluster.incarnation("n2")
        + ", Active, address n2:7000; its latest heartbeat was seen at ");
    assertThat(waitingFor(second))
        .containsPattern(
            "; without another heartbeat, its record is taken over at \\d{4}-[-:.TZ\\d]+ at the earliest$");
    assertThat(second.member().health().complaints()).extracting(Complaint::code).contains(Code.JOIN_WAITING);
    first.link().pause();
    awaitMember(second, joined);
    first.link().resume();
  }

  @Test
  void a_join_that_waits_for_another_process_says_so_when_the_store_is_away() throws Exception {
    cluster.joined(1);
    ThreadedMember second = cluster.start("n1");
    var joined = second.member().join();
    awaitWaitingFor(second, "another process");
    second.link().cut();
    awaitWaitingFor(second, "the store");
    assertThat(second.member().health().storeReachable()).isFalse();
    second.link().heal();
    awaitWaitingFor(second, "another process");
    assertThat(second.member().health().storeReachable()).isTrue();
    assertThat(joined).isNotDone();
  }

  @Test
  void a_join_waits_for_a_quorum_and_says_which_nodes_do_not_answer() throws Exception {
    cluster.joined(2);
    SwitchedProbes links = new SwitchedProbes();
    links.cutFrom("n1", "n2");
    ThreadedMember n3 = cluster.start("n3", builder -> builder.probes(links));
    var joined = n3.member().join();
    awaitWaitingFor(n3, "a quorum: it reaches 1 of 3 living nodes, itself included, and needs 2; no answer from n1 n2");
    assertThat(joined).isNotDone();
    links.cutFrom("n1");
    awaitMember(n3, joined);
  }

  @Test
  void a_join_that_is_given_up_waits_for_nothing() throws Exception {
    cluster.joined(1);
    ThreadedMember second = cluster.start("n1");
    second.member().join();
    awaitWaitingFor(second, "another process");
    Await.result(second.member().leave());
    Await.until("it waits for nothing", () -> waitingFor(second).equals("nothing"));
  }
}
