package dev.rollcall.example;

import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import java.util.function.Consumer;

/** The examples of docs/elections-and-locks.md. */
final class ElectionExamples {
  private ElectionExamples() {}

  static void leadOnce(ClusterMember member, Store store) {
    Election reports = member.election("reports");
    reports.campaign().join(); // Blocks until this member is the leader.
    try {
      reports.fence().ifPresent(fence -> store.run(transaction -> {
        fence.check(transaction); // Throws if another member has taken over.
        transaction.set(Bytes.utf8("last-report"), Bytes.utf8("by leader " + fence.token()));
      }));
    } finally { // Otherwise the member stays a candidate after an exception, and leads without doing any work.
      reports.resign().join(); // Another candidate can now be elected.
    }
  }

  static void workWhileLeading(ClusterMember member, Consumer<Fence> writeNextReport) {
    Election reports = member.election("reports");
    reports.whileLeading(() -> {
      while (reports.isLeader()) {
        reports.fence().ifPresent(writeNextReport);
      }
    });
  }

  static void findLeader(ClusterObserver observer) {
    observer.leader("reports").ifPresent(leader -> System.out.println("Leader: " + leader.member().address()));
  }
}
