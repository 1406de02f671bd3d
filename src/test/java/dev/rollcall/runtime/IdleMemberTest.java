package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the store load of idle members with the default settings. */
class IdleMemberTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  @Test
  void the_only_transactions_of_an_idle_member_are_its_heartbeats_and_one_poll_after_each_heartbeat() {
    HookedLink link = new HookedLink(new MemoryStore());
    ManualMember[] members = Stream.of("n1", "n2", "n3")
        .map(id -> new ManualMember(id, link, MemberSettings.of(ManualMember.CONFIG))).toArray(ManualMember[]::new);
    ManualMember.join(members);
    for (ManualMember member : members) {
      member.driver().actors().activate(ActorId.of("of-" + member.context().self())).join();
    }
    // A member that has just joined watches many nodes for a while.
    ManualMember.advance(LEASE.multipliedBy(3), members);
    List<Integer> before = Stream.of(members).map(member -> member.recordedMetrics().size()).toList();
    AtomicInteger begun = new AtomicInteger();
    link.onCall(call -> begun.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0));
    int leases = 20;
    ManualMember.advance(LEASE.multipliedBy(leases), members);
    int heartbeats = 0;
    for (int i = 0; i < members.length; i++) {
      List<String> all = members[i].recordedMetrics();
      List<String> since = all.subList(before.get(i), all.size());
      assertThat(since).containsOnly("SendHeartbeat performed 0").hasSizeBetween(4 * leases - 1, 4 * leases + 1);
      heartbeats += since.size();
      assertThat(members[i].refusedSteps()).isEmpty();
      assertThat(members[i].driver().health().isHealthy()).isTrue();
    }
    assertThat(begun).hasValue(2 * heartbeats);
  }
}
