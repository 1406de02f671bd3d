package dev.rollcall.comparison.candidate;

import com.apple.foundationdb.Database;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Leader election with Rollcall, using either the cluster's primary role or a separate named election. All settings but
 * the lease duration have their defaults.
 */
final class RollcallRecipe implements Recipe {
  private final FdbStore store;
  private final ClusterMember member;
  private final Database database;
  private final @Nullable Election election;

  RollcallRecipe(String id, Database database, Duration lease, boolean namedElection) {
    this.database = database;
    store = FdbStore.open(database, FdbOptions.DEFAULT); // One connection for everything, as the other peers have.
    member = ClusterMember.builder("comparison", NodeId.of(id), store)
        .config(MembershipConfig.builder().leaseDuration(lease).build()).start();
    election = namedElection ? member.election("leader") : null;
    if (election != null) {
      election.campaign();
    }
    member.join().join();
  }

  @Override
  public boolean isLeader() {
    return election == null ? member.isPrimary() : election.isLeader();
  }

  @Override
  public long increment(boolean fenced) {
    if (!fenced) {
      return database.run(transaction -> isLeader() ? FdbCounter.increment(transaction, false) : REJECTED);
    }
    Optional<Fence> fence = election == null ? member.fence() : election.fence();
    return fence.isPresent() ? increment(fence.get()) : REJECTED;
  }

  private long increment(Fence fence) {
    return database.run(transaction -> {
      try {
        fence.check(store.within(transaction));
      } catch (StaleFenceException e) {
        return REJECTED;
      }
      return FdbCounter.increment(transaction, true);
    });
  }

  @Override
  public void leave() {
    member.close();
    store.close();
    database.close();
  }
}
