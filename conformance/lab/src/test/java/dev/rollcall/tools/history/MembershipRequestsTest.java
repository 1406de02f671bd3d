package dev.rollcall.tools.history;

import static dev.rollcall.tools.history.Guarantee.FUTURES_TELL_THE_TRUTH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.tools.history.Event.NodeSample;
import dev.rollcall.tools.history.Event.Source;
import dev.rollcall.tools.simulate.cluster.Fleet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules for the futures of join, leave and the primary's resign, and each exception to a rule. */
class MembershipRequestsTest extends HistoryFixture {
  private final History history = new History(Fleet.newStore(), new Keys(Fleet.CLUSTER), event -> {});
  private final MembershipRequests requests = new MembershipRequests(history, N1.node(), true, () -> 0, () -> false);

  private void judge(Event event, boolean isTrue) {
    checker.accept(event);
    assertThat(checker.violations().keySet()).isEqualTo(isTrue ? Set.of() : Set.of(FUTURES_TELL_THE_TRUTH));
  }

  private static MembershipView view(long number, String member) {
    return new MembershipView(number, new TreeSet<>(Set.of(NodeId.of(member))));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(textBlock = """
      the view is stored,                  LEFT,    5, n1, ACTIVE,  7, true,  true
      the node has failed since,           LEFT,    4, n1, FAILED,  7, true,  true
      the view lacks the node,             LEFT,    4, n2, ACTIVE,  7, true,  false
      the view is not stored yet,          LEFT,    6, n1, ACTIVE,  7, true,  false
      the node is still joining,           LEFT,    5, n1, JOINING, 7, true,  false
      the record is of another process,    LEFT,    5, n1, ACTIVE,  0, true,  false
      a real member was closed since,      LEFT,    5, n1, ACTIVE,  0, false, true
      it was a member already,             ACTIVE,  4, n1, ACTIVE,  7, true,  true
      the view is from before its leave,   LEAVING, 4, n1, LEFT,    7, true,  false
      it has left and joined again,        LEAVING, 5, n1, ACTIVE,  7, true,  true
      """)
  void a_join_returns_a_stored_view_with_this_process(String when, NodeState before, long number, String member,
      NodeState now, long own, boolean isExact, boolean isTrue) {
    judge(new Event.JoinSucceeded(new Source(N1.node(), 0, isExact), view(number, member), false,
        new NodeSample(4, before, 6, 0, 6, true), new NodeSample(5, now, 7, 0, own, true)), isTrue);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_join_during_a_leave_returns_the_same_view_only_if_the_leave_is_cancelled(boolean isCancelled) {
    judge(new Event.JoinSucceeded(N1, view(4, "n1"), isCancelled, new NodeSample(4, NodeState.LEAVING, 6, 0, 6, true),
        new NodeSample(4, NodeState.ACTIVE, 6, 0, 6, true)), isCancelled);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(textBlock = """
      the record is gone,                  LEFT,    0, 6, false, true
      the node was marked as failed,       FAILED,  6, 6, false, true
      the node is still active,            ACTIVE,  6, 6, false, false
      the node is still leaving,           LEAVING, 6, 0, true,  false
      another process has the record,      ACTIVE,  7, 6, false, true
      it was asked to join again,          ACTIVE,  7, 7, true,  true
      it joins again without a request,    JOINING, 7, 7, false, false
      """)
  void a_leave_ends_the_incarnation(
      String when, NodeState now, long stored, long own, boolean mayRejoin, boolean isTrue) {
    judge(new Event.LeaveSucceeded(N1, mayRejoin, new NodeSample(4, NodeState.ACTIVE, 6, 0, 6, true),
        new NodeSample(5, now, stored, 0, own, true)), isTrue);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(textBlock = """
      the term has ended,                  3, 0, 6, true,  true
      the term goes on,                    3, 3, 6, true,  false
      the lease has expired,               3, 3, 6, false, true
      it was elected again,                3, 4, 6, true,  true
      it was not primary,                  0, 0, 6, true,  true
      another process is primary,          3, 3, 5, true,  true
      """)
  void a_resignation_ends_the_term(String when, long before, long now, long own, boolean hasLease, boolean isTrue) {
    judge(new Event.ResignSucceeded(N1, new NodeSample(4, NodeState.ACTIVE, 6, before, own, true),
        new NodeSample(4, NodeState.ACTIVE, 6, now, own, hasLease)), isTrue);
  }

  @Test
  void a_successful_future_is_compared_with_the_store() {
    requests.join(() -> CompletableFuture.completedFuture(view(1, "n1")));

    assertThat(history.violations().get(FUTURES_TELL_THE_TRUTH)).startsWith("the node has not joined, but n1's join()")
        .endsWith("stored now: Left, with view 0");
  }

  @Test
  void a_future_may_fail_only_as_documented() {
    requests.join(() -> CompletableFuture.failedFuture(new IllegalStateException()));
    requests.leave(() -> CompletableFuture.failedFuture(new CompletionException(new CancellationException())));
    assertThat(history.violations()).isEmpty();

    requests.resign(() -> CompletableFuture.failedFuture(new IllegalStateException()));
    assertThat(history.violations()).containsOnlyKeys(FUTURES_TELL_THE_TRUTH);
  }
}
