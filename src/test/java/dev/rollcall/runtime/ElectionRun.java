package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;

import dev.rollcall.AwaitilityDefaults;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.fdb.FdbStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A member that leaves and rejoins whenever it becomes primary, so that the others race for the next term. */
final class ElectionRun {
  static final int NODES = 3;
  static final int TERMS = 300;

  /** The election slot is too short to keep the candidates apart. */
  private static final MemberSettings SETTINGS = MemberSettings.of(LONG_LEASE).withElectionSlot(Duration.ofMillis(1));

  private ElectionRun() {}

  /** @param args the key prefix and the node id */
  public static void main(String[] args) throws Exception {
    AwaitilityDefaults.apply();
    try (Store store = FdbStore.open(FdbCluster.at(Bytes.utf8(args[0])))) {
      run(args[1], store, System.out::println);
    }
  }

  /** @param output receives a line for each period as primary, and finally the number of conflicts in elections */
  static void run(String node, Store store, Consumer<String> output) throws Exception {
    AtomicLong conflicts = new AtomicLong();
    MemberMetrics metrics = new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        conflicts.addAndGet(action.equals("ElectPrimary") && result.equals("conflict") ? 1 : 0);
      }
    };
    ReportingMember reporting = new ReportingMember(store, link -> ClusterMember.builder("test", NodeId.of(node), link)
        .config(LONG_LEASE).settings(SETTINGS).metrics(metrics).start(), output);
    try (ClusterMember member = reporting.api()) {
      for (long term = 0; term < TERMS;) {
        member.join().get(1, MINUTES);
        term = await(node + " is primary").until(reporting::sample, Optional::isPresent).orElseThrow().term();
        if (term == 1) {
          TestMembers.awaitActive(member, NODES);
        }
        member.leave().get(1, MINUTES);
      }
    }
    output.accept("conflicts " + conflicts);
  }
}
