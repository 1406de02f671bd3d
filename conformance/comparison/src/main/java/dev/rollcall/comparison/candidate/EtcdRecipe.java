package dev.rollcall.comparison.candidate;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** An etcd election through jetcd, under a lease that jetcd keeps alive. */
final class EtcdRecipe implements Recipe {
  private final Client client;
  private final long leaseId;
  private volatile @Nullable LeaderKey leaderKey;

  EtcdRecipe(String id, String endpoint, Duration lease) throws ExecutionException, InterruptedException {
    client = Client.builder().endpoints(endpoint).build();
    leaseId = client.getLeaseClient().grant(lease.toSeconds()).get().getID();
    client.getLeaseClient().keepAlive(leaseId, new LeaseObserver());
    client.getElectionClient().campaign(bytes("election"), leaseId, bytes(id))
        .thenAccept(won -> leaderKey = won.getLeader());
  }

  /** Gives up leadership as soon as jetcd reports that the lease is lost. */
  private final class LeaseObserver implements StreamObserver<LeaseKeepAliveResponse> {
    @Override
    public void onNext(LeaseKeepAliveResponse response) {}

    @Override
    public void onError(Throwable error) {
      leaderKey = null;
    }

    @Override
    public void onCompleted() {
      leaderKey = null;
    }
  }

  @Override
  public boolean isLeader() {
    return leaderKey != null;
  }

  @Override
  public long increment(boolean fenced) throws ExecutionException, InterruptedException {
    LeaderKey key = leaderKey;
    if (key == null) {
      return REJECTED;
    }
    ByteSequence counter = bytes(Recipe.counter(fenced));
    List<KeyValue> stored = client.getKVClient().get(counter).get().getKvs();
    long value = stored.isEmpty() ? 1 : Long.parseLong(stored.get(0).getValue().toString(StandardCharsets.UTF_8)) + 1;
    long revision = stored.isEmpty() ? 0 : stored.get(0).getModRevision();
    List<Cmp> conditions = new ArrayList<>();
    conditions.add(new Cmp(counter, Cmp.Op.EQUAL, CmpTarget.modRevision(revision)));
    if (fenced) { // Fence the write as the Javadoc of LeaderKey.getRevision() recommends.
      conditions.add(new Cmp(key.getKey(), Cmp.Op.EQUAL, CmpTarget.createRevision(key.getRevision())));
    }
    boolean accepted = client.getKVClient().txn().If(conditions.toArray(new Cmp[0]))
        .Then(Op.put(counter, bytes(Long.toString(value)), PutOption.DEFAULT)).commit().get().isSucceeded();
    return accepted ? value : REJECTED;
  }

  @Override
  public void leave() throws ExecutionException, InterruptedException {
    LeaderKey key = leaderKey;
    if (key != null) {
      client.getElectionClient().resign(key).get();
    }
    client.getLeaseClient().revoke(leaseId).get();
    client.close();
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }
}
