package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.OutcomeTest.Case;
import dev.rollcall.protocol.OutcomeTest.Ready;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that membership steps access only the keys they need, and that heartbeats do not conflict. */
class ConflictRangesTest {

  private final KeyAccessLog actions = new KeyAccessLog("membership.txt");
  private final KeyAccessLog polls = new KeyAccessLog("polls.txt");

  /**
   * Labels a key range, replacing the acting node's id with {@code self} and the affected node's with {@code target}.
   */
  private static String name(KeyRange range, Keys keys, NodeId self, NodeId target) {
    if (range.begin().equals(keys.heartbeat(self).successor())) {
      return "heartbeats/after self";
    }
    if (range.equals(new KeyRange(keys.heartbeats().begin(), keys.heartbeat(self)))) {
      return "heartbeats/before self";
    }
    if (keys.changes().contains(range.begin())) {
      return "changes/*";
    }
    boolean single = range.equals(KeyRange.single(range.begin()));
    String name = Keys.describe(range.begin()).replace("cluster/test/", "") + (single ? "" : "/*");
    String general = name.replace("/" + self, "/self");
    general = target == null ? general : general.replace("/" + target, "/target");
    return general.replaceFirst("nodes/(?!self|target|\\*).*", "nodes/watched")
        .replaceFirst("heartbeats/(?!self|target|\\*).*", "heartbeats/suspected");
  }

  private void performs(SteppedCluster cluster, TestProcess process, ProtocolAction action, TestProcess target) {
    RecordingStore recording = new RecordingStore(cluster.store);
    StepOutcome outcome =
        action.perform(process.contextWith(recording), process.state, target == null ? null : target.id);
    assertThat(outcome).isInstanceOf(StepOutcome.Performed.class);
    process.state = outcome.process();
    actions.add(action.name(), recording,
        range -> name(range, cluster.keys, process.id, target == null ? null : target.id));
  }

  @Test
  void membership_steps_access_only_the_keys_of_their_footprints() throws IOException {
    for (Case each : Case.values()) {
      Ready ready = each.ready();
      performs(ready.cluster(), ready.process(), ready.action(), ready.target());
    }
    recordBootstrap();
    recordFailovers();
    recordClone();
    actions.assertIsWithinGeneratedTable();
    polls.assertMatchesGoldenFile();
  }

  private void recordBootstrap() {
    SteppedCluster cluster = SteppedCluster.watchingOne();
    TestProcess n1 = cluster.process("n1");
    performs(cluster, n1, new NodeJoin(), null);
    TestProcess n2 = cluster.member("n2");
    performs(cluster, n1, new SyncViews(), null);
    performs(cluster, n1, new SendHeartbeat(), null);
    polls("a poll of a member", cluster, n2, n1);
    cluster.member("n3");
    polls("a poll of a member", cluster, n2, n1);
    n1.state = n1.state.withoutPrimaryRole();
    performs(cluster, n1, new SendHeartbeat(), null);
    TestProcess n4 = cluster.joining("n4");
    cluster.advance(cluster.config.leaseDuration());
    performs(cluster, n4, new NodeJoinComplete(), null);
    performs(cluster, n1, new SendHeartbeat(), null);
  }

  /**
   * Records the keys read by one failure detector poll, and labels the primary as "target". The primary is the polling
   * node's ring successor in the two-node cluster, but not in the three-node cluster.
   */
  private void polls(String step, SteppedCluster cluster, TestProcess process, TestProcess primary) {
    RecordingStore recording = new RecordingStore(cluster.store);
    new Observer().poll(process.contextWith(recording), process.state);
    polls.add(step, recording, range -> name(range, cluster.keys, process.id, primary == null ? null : primary.id));
  }

  private void recordFailovers() {
    SteppedCluster takenOver = new SteppedCluster();
    TestProcess old = takenOver.member("n1");
    takenOver.member("n2");
    TestProcess restarted = takenOver.process("n1");
    polls("a poll of a process that has not joined", takenOver, restarted, null);
    takenOver.fallsSilent(old);
    performs(takenOver, restarted, new TakeOver(), null);

    SteppedCluster failed = new SteppedCluster();
    TestProcess silent = failed.member("n1");
    TestProcess n2 = failed.member("n2");
    failed.member("n3");
    failed.fallsSilent(silent);
    n2.does(new DetectFailure(), silent);
    performs(failed, n2, new MarkNodeFailed(), silent);
    n2.does(new ElectPrimary());
    performs(failed, n2, new NodeLeave(), null);

    SteppedCluster suspected = new SteppedCluster();
    TestProcess holder = suspected.member("n1");
    TestProcess next = suspected.member("n2");
    suspected.fallsSilent(holder);
    next.does(new DetectFailure(), holder);
    performs(suspected, next, new ElectPrimary(), null);
    performs(suspected, holder, new SendHeartbeat(), null);
  }

  private void recordClone() {
    SteppedCluster cluster = new SteppedCluster();
    TestProcess original = cluster.member("n1");
    TestProcess clone = cluster.process("n1");
    clone.state = original.state;
    original.does(new SendHeartbeat());
    performs(cluster, clone, new NodeRecover(), null);
  }

  @Test
  void overlapping_heartbeats_of_different_nodes_never_conflict() {
    SteppedCluster cluster = new SteppedCluster();
    List<TestProcess> members = new ArrayList<>();
    for (int i = 1; i <= 6; i++) {
      members.add(cluster.member("n" + i));
    }
    // Nest three heartbeat transactions. Each inner one runs between the reads and the commit of the outer one.
    members.forEach(outer -> {
      Runnable others = () -> members.stream().filter(inner -> inner != outer).forEach(inner -> {
        inner.during(() -> members.stream().filter(third -> third != inner && third != outer)
            .forEach(third -> third.does(new SendHeartbeat()))).does(new SendHeartbeat());
      });
      outer.during(others).does(new SendHeartbeat());
    });
  }

  @Test
  void a_heartbeat_does_not_conflict_with_other_nodes_joining_or_syncing_their_view_or_voting() {
    SteppedCluster cluster = new SteppedCluster();
    TestProcess n1 = cluster.member("n1");
    TestProcess n2 = cluster.member("n2");
    TestProcess n3 = cluster.member("n3");
    n2.during(() -> cluster.member("n4")).does(new SendHeartbeat());
    n1.during(() -> cluster.member("n5")).does(new SendHeartbeat());
    TestProcess n6 = cluster.joining("n6");
    n6.during(() -> n2.does(new SendHeartbeat())).does(new NodeJoinComplete());
    cluster.fallsSilent(n3);
    n1.during(() -> n2.does(new SendHeartbeat())).does(new DetectFailure(), n3);
    n1.during(() -> n2.does(new SendHeartbeat())).does(new MarkNodeFailed(), n3);
    n2.during(() -> n1.does(new SendHeartbeat())).does(new SyncViews());
  }

  @Test
  void an_election_does_not_conflict_with_heartbeats_of_other_nodes() {
    SteppedCluster cluster = new SteppedCluster();
    TestProcess n1 = cluster.member("n1");
    TestProcess n2 = cluster.member("n2");
    TestProcess n3 = cluster.member("n3");
    n2.during(() -> n1.does(new NodeLeave())).does(new SendHeartbeat());
    n2.during(() -> n3.does(new ElectPrimary())).does(new SendHeartbeat());
  }
}
