package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.polls;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterLock;
import dev.rollcall.runtime.election.MemberLock;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import dev.rollcall.tools.simulate.cluster.InjectedFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests entering a lock's queue with a commit whose outcome is unknown. */
@Tag("slow")
class UnknownQueueEntryTest {
  /** A transaction reads only the first entries of a lock's queue. With this many members, it misses the last one. */
  private static final int MEMBERS = 18;

  @Test
  void a_cancelled_request_at_the_end_of_a_long_lock_queue_leaves_no_stale_entry() {
    Fleet fleet = Fleets.settled(MEMBERS, false);
    FleetMember last = fleet.node(MEMBERS);
    List<CompletableFuture<ClusterLock.Held>> ahead = fleet.members().subList(0, MEMBERS - 1).stream()
        .map(member -> member.api().lock("a").acquireAsync()).toList();
    // A member's first wait for a lock sets a store watch, which refreshes its read version. The retry under test needs
    // a stale read version, so make the last member wait for another lock first.
    fleet.node(1).api().lock("other").acquireAsync();
    fleet.time().pass(polls(fleet, 1));
    last.api().lock("other").acquireAsync();
    last.latency(new Latency(Duration.ofMillis(2), Duration.ZERO));
    fleet.time().pass(polls(fleet, 2));

    last.storeFaults().set(InjectedFault.UNKNOWN_COMMITTED_LATER, 1);
    CompletableFuture<ClusterLock.Held> request = last.api().lock("a").acquireAsync();
    fleet.time().pass(Duration.ofMillis(10));
    last.storeFaults().heal();
    fleet.time().pass(polls(fleet, 1));
    request.cancel(false);
    fleet.time().pass(polls(fleet, 1));
    ahead.forEach(each -> each.thenAccept(ClusterLock.Held::close));
    fleet.time().pass(timeouts(fleet, 2, 0));
    CompletableFuture<Optional<ClusterLock.Held>> tried =
        ((MemberLock) fleet.node(1).api().lock("a")).tryAcquireAsync();
    fleet.time().pass(polls(fleet, 1));

    assertThat(fleet.injectedFaults()).containsKey(InjectedFault.UNKNOWN_COMMITTED_LATER);
    assertThat(tried).isCompletedWithValueMatching(Optional::isPresent);
  }
}
