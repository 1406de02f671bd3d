package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * A member process that resigns, leaves and rejoins at random. When its input is closed, it halts between its next
 * commit and the reply. For a primary, that commit is usually its resignation.
 */
final class MemberRun {
  static final String HALTED = "halted after a commit";

  private static final int ITERATIONS_PER_RESIGNATION = 300;
  private static final int ITERATIONS_PER_LEAVE = 600;
  private static final long PAUSE_NANOS = 5_000_000;

  private MemberRun() {}

  /** @param args the key prefix, the node id and the random seed */
  public static void main(String[] args) throws IOException, InterruptedException {
    ReportingMember member = new ReportingMember(FdbStore.open(FdbCluster.at(Bytes.utf8(args[0]))),
        store -> ClusterMember.builder("test", NodeId.of(args[1]), store).config(MEDIUM_LEASE)
            .settings(MemberSettings.of(MEDIUM_LEASE).withRejoinDelay(Duration.ZERO)).start(),
        System.out::println);
    Thread requests = new Thread(() -> makeRequests(member, new Random(Long.parseLong(args[2]))), "requests");
    requests.setUncaughtExceptionHandler((thread, failure) -> halt(failure.toString(), 1));
    requests.start();
    System.in.readAllBytes();
    member.afterCommit(() -> halt(HALTED, 0));
    member.api().resign();
    // The input is also closed if the parent dies, so the process must not wait forever.
    Thread.sleep(30_000);
    halt("no commit succeeded: " + member.api().health(), 1);
  }

  private static void makeRequests(ReportingMember member, Random random) {
    ClusterMember api = member.api();
    CompletableFuture<?> request = api.join();
    while (true) {
      member.sample();
      if (request.isDone()) {
        request.join();
        if (random.nextInt(ITERATIONS_PER_RESIGNATION) == 0) {
          request = api.resign();
        } else if (random.nextInt(ITERATIONS_PER_LEAVE) == 0) {
          request = api.leave().thenCompose(left -> api.join());
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static void halt(String reason, int status) {
    System.out.println(reason);
    Runtime.getRuntime().halt(status);
  }
}
