package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.testkit.TestNode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;

/** The sample of docs/members.md under faults. {@link SamplesUnderFaultsTest} runs these methods. */
final class MemberScenarios {
  private static final NodeId N1 = NodeId.of("n1");

  private MemberScenarios() {}

  /** An outage or a pause hits the sample between its join and its leave. A crash or a leave hits its primary. */
  static void a_member_joins_and_leaves_and_each_change_is_delivered_once(Scenario scenario) throws Exception {
    TestNode own = scenario.start();
    TestNode other = scenario.start();
    Events atPrimary = new Events(() -> {});
    ClusterMember primary = scenario.adopt(other, ClusterMember.builder("orders", NodeId.of("n2"), other.store())
        .listener(atPrimary).start());
    primary.join();
    scenario.await("n2 is primary", primary::isPrimary);

    Events events = new Events(scenario::holdUpFirst); // join() completes only after this callback.
    Future<?> sample = scenario.inBackground(() -> RuntimeExamples.joinAndLeave(own.store(), events));
    scenario.awaitHeldUp();
    scenario.await("n2 has seen the join", () -> atPrimary.ofN1.contains("joined"));
    scenario.begin(scenario.fault == Fault.PAUSE ? own : other);
    scenario.resume();
    if (scenario.fault.isOutage()) {
      scenario.await("the lease has expired", () -> events.hasLostLease);
      assertThat(sample).as("leave() waits for the store").isNotDone();
    } else if (scenario.fault == Fault.PAUSE) {
      scenario.await("n1 is marked as failed", () -> atPrimary.ofN1.contains("failed"));
    }
    scenario.heal();
    scenario.await("the sample has returned", sample::isDone);
    sample.get();

    // After an outage, n2 may reach the store so much earlier that it marks n1 as failed.
    String end = scenario.fault == Fault.PAUSE ? "failed" : scenario.fault.isOutage() ? "(left|failed)" : "left";
    assertThat(String.join(" ", events.ofN1)).matches("joined " + end);
    if (scenario.fault.isOutage() || scenario.fault == Fault.PAUSE) {
      scenario.await("n2 has seen n1 go", () -> atPrimary.ofN1.size() > 1);
      assertThat(atPrimary.ofN1).isEqualTo(events.ofN1);
    }
  }

  private static final class Events implements MembershipListener {
    final List<String> ofN1 = new CopyOnWriteArrayList<>();
    volatile boolean hasLostLease;
    private final Runnable onJoin;

    Events(Runnable onJoin) {
      this.onJoin = onJoin;
    }

    @Override
    public void joined(NodeId node, MembershipView view) {
      add(node, view.contains(node) ? "joined" : "joined, but is not in the view");
      onJoin.run();
    }

    @Override
    public void left(NodeId node, MembershipView view) {
      add(node, "left");
    }

    @Override
    public void failed(NodeId node, MembershipView view) {
      add(node, "failed");
    }

    @Override
    public void leaseLost() {
      hasLostLease = true;
    }

    private void add(NodeId node, String event) {
      if (node.equals(N1)) {
        ofN1.add(event);
      }
    }
  }
}
