package dev.rollcall.protocol.fdb;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbStore;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** A member process that runs until it is killed, and prints a line before and after each commit. */
final class MemberRun {
  static final String ATTEMPT = "commits";
  static final String OUTCOME = "committed";
  static final MembershipConfig CONFIG = new MembershipConfig(
      Duration.ofMillis(300), Duration.ofMillis(500), 0.01, Duration.ofMillis(400), 1, 4);

  private static final int ITERATIONS_PER_RESIGNATION = 30;
  private static final int ITERATIONS_PER_LEAVE = 100;
  private static final int PAUSE_MILLIS = 5;

  /** A store wrapper that prints a line before and after the commit of each writing transaction. */
  private static final class AnnouncingStore extends ForwardingStore {
    AnnouncingStore(Store store) {
      super(store);
    }

    /** Uses the store's default timeout instead of one derived from this test's short lease. */
    @Override
    public Transaction begin(Duration timeout) {
      return begin();
    }

    @Override
    public Optional<Transaction> beginSpeculative(Duration timeout) {
      return Optional.empty();
    }

    @Override
    protected Transaction wrap(Transaction transaction) {
      return new ForwardingTransaction(transaction) {
        @Override
        public CommitOutcome tryCommit() {
          if (!hasWrites()) {
            return super.tryCommit();
          }
          System.out.println(ATTEMPT);
          try {
            return super.tryCommit();
          } finally {
            System.out.println(OUTCOME);
          }
        }
      };
    }
  }

  private MemberRun() {}

  /** @param args the key prefix, the node id and the random seed */
  public static void main(String[] args) throws InterruptedException {
    Random random = new Random(Long.parseLong(args[2]));
    try (Store store = new AnnouncingStore(FdbStore.open(FdbCluster.at(Bytes.utf8(args[0]))))) {
      ProtocolProcess member =
          new ProtocolProcess(args[1], store, new Keys("test"), CONFIG, System::nanoTime, System.out::println);
      ProtocolLoop loop = new ProtocolLoop(member);
      // Exit when standard output is closed: the parent has died and cannot kill this process.
      while (!System.out.checkError()) {
        loop.runOnce();
        if (random.nextInt(ITERATIONS_PER_RESIGNATION) == 0) {
          loop.resigns();
        }
        if (random.nextInt(ITERATIONS_PER_LEAVE) == 0) {
          loop.leaves();
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }
}
