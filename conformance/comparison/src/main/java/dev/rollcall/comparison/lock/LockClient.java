package dev.rollcall.comparison.lock;

import com.apple.foundationdb.FDB;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.comparison.candidate.Candidate;
import dev.rollcall.comparison.candidate.Peer;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.support.Observers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** A lock client. It uses a single cluster member, session or lease until the process exits. Thread-safe. */
interface LockClient {
  /** Waits for a lock. The same thread releases it by closing the result. */
  AutoCloseable acquire(String name) throws Exception;

  static LockClient connect(Peer peer, String id, String address, Duration lease) throws Exception {
    return switch (peer) {
      case ELECTION -> {
        Store store = FdbStore.open(FDB.selectAPIVersion(Candidate.FDB_API_VERSION).open(address), FdbOptions.DEFAULT);
        // Use a fresh cluster, so that there are no dead members of an earlier trial to remove.
        yield rollcall(ClusterMember.builder("locks-" + ProcessHandle.current().pid(), NodeId.of(id), store)
            .config(MembershipConfig.builder().leaseDuration(lease).build()).start());
      }
      case CURATOR -> curator(address, Math.toIntExact(lease.toMillis()));
      case ETCD -> etcd(Client.builder().endpoints(address).build(), lease);
      case ROLLCALL, LEASE -> throw new IllegalArgumentException(peer + " has no locks");
    };
  }

  static LockClient rollcall(ClusterMember member) {
    member.join().join();
    return name -> member.lock(name).acquire();
  }

  private static LockClient curator(String address, int sessionMillis) throws InterruptedException {
    CuratorFramework client =
        CuratorFrameworkFactory.newClient(address, sessionMillis, sessionMillis, new ExponentialBackoffRetry(1000, 3));
    client.start();
    client.blockUntilConnected();
    return name -> {
      InterProcessMutex mutex = new InterProcessMutex(client, "/locks/" + name);
      mutex.acquire();
      return mutex::release;
    };
  }

  private static LockClient etcd(Client client, Duration lease) throws ExecutionException, InterruptedException {
    long leaseId = client.getLeaseClient().grant(lease.toSeconds()).get().getID();
    client.getLeaseClient().keepAlive(leaseId, Observers.observer(renewed -> {}));
    return name -> {
      ByteSequence key =
          client.getLockClient().lock(ByteSequence.from(name, StandardCharsets.UTF_8), leaseId).get().getKey();
      return () -> client.getLockClient().unlock(key).get();
    };
  }
}
