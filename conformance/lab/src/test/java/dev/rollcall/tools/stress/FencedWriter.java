package dev.rollcall.tools.stress;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.history.FencedWrites;
import dev.rollcall.tools.history.FencedWrites.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the fences of members and writes under them, sometimes long after their terms have ended. Thread-safe. */
final class FencedWriter {
  private static final String PRIMARY = "primary";
  private static final int MAX_FENCES = 60;
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  private final StressCluster cluster;
  private final Chaos chaos;
  private final List<Permit> permits = new ArrayList<>();

  /** A fence, and the write that it protects. */
  private record Permit(Fence fence, Write write) {}

  FencedWriter(StressCluster cluster) {
    this.cluster = cluster;
    this.chaos = cluster.chaos();
  }

  /** Makes one write. The process need not own the fence, because a write may arrive after its owner has died. */
  void writeThrough(StressMember process) {
    nextPermit(process).ifPresent(permit -> write(process, permit));
  }

  private synchronized Optional<Permit> nextPermit(StressMember process) {
    ClusterMember member = process.api();
    ActorId actor = chaos.pick(cluster.shape().actors()).id();
    String election = (chaos.nextBoolean() ? StressCluster.STEADY : chaos.pick(StressCluster.OCCASIONAL)).toString();
    member.fence().ifPresent(fence -> keep(process, PRIMARY, fence));
    member.actors().fence(actor).ifPresent(fence -> keep(process, actor.value(), fence));
    member.election(election).fence().ifPresent(fence -> keep(process, election, fence));
    return permits.isEmpty() ? Optional.empty() : Optional.of(chaos.pick(permits));
  }

  private void keep(StressMember owner, String subject, Fence fence) {
    permits.add(new Permit(fence, new Write(subject, fence.token(), owner.toString())));
    if (permits.size() > MAX_FENCES) {
      permits.remove(chaos.nextInt(permits.size()));
    }
  }

  private void write(StressMember process, Permit permit) {
    boolean isOfPrimary = permit.write.subject().equals(PRIMARY);
    try (Transaction transaction = process.link().begin(TIMEOUT)) {
      permit.fence.check(transaction);
      FencedWrites.append(transaction, permit.write);
      if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
        chaos.count(isOfPrimary ? Trouble.WRITTEN_BY_PRIMARY : Trouble.WRITTEN_BY_ACTOR);
      }
    } catch (StaleFenceException e) {
      chaos.count(isOfPrimary ? Trouble.STALE_PRIMARY_REFUSED : Trouble.STALE_ACTOR_REFUSED);
    } catch (StoreUnavailableException e) {
      // Expected: the link has faults.
    }
  }
}
