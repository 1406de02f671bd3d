package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that shutdown hooks can use the store before FoundationDB's client stops, and that the process exits. */
@FdbCluster.Needed
@Tag("slow")
class FdbShutdownTest {
  private static final String CLUSTER = "shutdown";
  private static final String READY = "ready";

  private static ClusterMember join(Store store, String node) throws Exception {
    ClusterMember member = ClusterMember.builder(CLUSTER, NodeId.of(node), store).start();
    member.join().get(60, TimeUnit.SECONDS);
    return member;
  }

  /** A process whose member leaves the cluster in a shutdown hook. */
  static final class Leaving {
    private Leaving() {}

    public static void main(String[] args) throws Exception {
      Store store = FdbStore.open(FdbCluster.at(Bytes.utf8(args[0])));
      ClusterMember member = join(store, "n2");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        member.close();
        store.close();
      }));
      System.out.println(READY);
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @RepeatedTest(5)
  void a_member_can_leave_gracefully_in_a_shutdown_hook() throws Exception {
    Bytes prefix = FdbCluster.freshPrefix();
    try (Store store = FdbStore.open(FdbCluster.at(prefix));
        ClusterMember other = join(store, "n1");
        ChildJvm child = ChildJvm.start(Leaving.class, prefix.toUtf8())) {
      child.await(READY);
      child.terminate();
      assertThat(other.details(NodeId.of("n2"))).isEmpty();
    }
  }

  /** An application that opens its own database handle and reads from it during JVM shutdown. */
  static final class Working {
    private Working() {}

    /** @param args the store's key prefix, and the name of the scenario, such as "is closed early" */
    public static void main(String[] args) {
      Bytes prefix = Bytes.utf8(args[0]);
      String use = args[1];
      if (use.equals("starts the client")) {
        FdbStore.open(FdbCluster.at(prefix)).close();
      }
      FDB fdb = FDB.selectAPIVersion(730);
      Database database = fdb.open(FdbCluster.file().toString());
      Store store = use.equals("has its own connection")
          ? FdbStore.open(FdbCluster.at(prefix)) : FdbStore.open(database, FdbOptions.DEFAULT.withPrefix(prefix));
      if (use.equals("is closed early")) {
        store.close();
      }
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        if (use.equals("is closed in the hook")) {
          store.close();
        }
        // Wait longer than the idle period after which Rollcall would stop the client.
        new CompletableFuture<>().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
        database.readAsync(t -> t.get(prefix.toByteArray())).orTimeout(10, TimeUnit.SECONDS).join();
        System.out.println("answered");
        store.close();
        database.close();
        fdb.stopNetwork();
      }));
    }
  }

  @ParameterizedTest(name = "a store {0}")
  @ValueSource(
      strings = {"is idle", "is closed early", "is closed in the hook", "has its own connection", "starts the client"})
  void the_foundationdb_client_keeps_running_while_the_application_uses_it_in_a_shutdown_hook(String use)
      throws Exception {
    try (ChildJvm child = ChildJvm.start(Working.class, FdbCluster.freshPrefix().toUtf8(), use)) {
      assertThat(child.finish()).containsExactly("answered");
    }
  }

  /** A program that never closes its store. */
  static final class Forgetful {
    private Forgetful() {}

    public static void main(String[] args) {
      StoreFixture.commit(FdbStore.open(FdbCluster.at(Bytes.utf8(args[0]))), t -> t.set(A, ONE));
    }
  }

  @Test
  void a_program_that_never_closes_its_store_still_exits() throws Exception {
    try (ChildJvm child = ChildJvm.start(Forgetful.class, FdbCluster.freshPrefix().toUtf8())) {
      assertThat(child.finish()).isEmpty();
    }
  }
}
