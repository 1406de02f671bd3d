package dev.rollcall.example;

import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The examples of docs/elections-and-locks.md. */
final class ComingFromExamples {
  private ComingFromExamples() {}

  /** The equivalent of Curator's LeaderLatch. */
  static boolean leadWithin(ClusterMember member, Duration patience, Consumer<Fence> work)
      throws InterruptedException, ExecutionException {
    Election latch = member.election("reports");
    try {
      latch.campaign().get(patience.toMillis(), TimeUnit.MILLISECONDS);
      work.accept(latch.fence().orElseThrow());
      return true;
    } catch (TimeoutException e) {
      return false; // Another member is the leader.
    } finally {
      latch.resign().join(); // Gives up leadership and withdraws the candidacy.
    }
  }

  /** The equivalent of Curator's LeaderSelector. */
  static void takeTurn(ClusterMember member, Consumer<Fence> work) {
    Election turn = member.election("import");
    turn.whileLeading(() -> {
      turn.fence().ifPresent(work);
      turn.resign(); // Do not wait for the future: it completes only after this job has returned.
    });
  }

  /** The equivalent of a fenced write in an etcd election. */
  static void writeAsLeader(ClusterMember member, Store store, String value) {
    Election election = member.election("config");
    election.campaign().join();
    Fence fence = election.fence().orElseThrow(); // Throws if the lease has already expired.
    store.run(transaction -> {
      fence.check(transaction);
      transaction.set(Bytes.utf8("config"), Bytes.utf8(value));
    });
  }

  /** The equivalent of leaderelection.RunOrDie in the Kubernetes Go client. */
  static ClusterMember runController(Store store, NodeId pod, Runnable controller) {
    ClusterMember member = ClusterMember.builder("controllers", pod, store)
        .config(MembershipConfig.builder().leaseDuration(Duration.ofSeconds(15)).build()).start();
    member.join();
    member.election("scaler").whileLeading(controller::run); // Interrupted when leadership ends.
    return member; // Close it on shutdown, so that the controller stops and another pod takes over.
  }
}
