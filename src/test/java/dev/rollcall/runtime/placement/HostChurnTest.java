package dev.rollcall.runtime.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how membership churn delays rebalancing. */
class HostChurnTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final int ACTORS = 64;

  private final MemoryStore store = new MemoryStore();
  private final List<ManualMember> members = new ArrayList<>();

  private ManualMember join(String id, Hosting hosting) {
    ManualMember member = new ManualMember(id, store, hosting, ManualMember.SETTINGS, new LeastLoaded(), Runnable::run);
    members.add(member);
    member.driver().join();
    pass(ManualMember.SETTINGS.pollInterval());
    return member;
  }

  private void pass(Duration time) {
    ManualMember.advance(time, members.toArray(ManualMember[]::new));
  }

  private void placeAll() {
    IntStream.range(0, ACTORS).forEach(i -> members.get(0).driver().actors().place(ActorId.of("a" + i)).join());
    pass(LEASE.multipliedBy(20));
  }

  private static int count(ManualMember member) {
    return member.driver().actors().count();
  }

  /** Makes the member leave and rejoin repeatedly. Each round takes two lease durations. */
  private void flap(ManualMember member, int times) {
    for (int i = 0; i < times; i++) {
      member.driver().leave();
      pass(LEASE);
      member.driver().join();
      pass(LEASE);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "ACTIVATED"})
  @Tag("slow")
  void a_flapping_member_that_hosts_no_actors_does_not_delay_rebalancing(Hosting hosting) {
    join("n1", Hosting.ANY);
    ManualMember gateway = join("gateway", hosting);
    placeAll();
    ManualMember fresh = join("n2", Hosting.ANY);

    flap(gateway, 1);
    assertThat(count(fresh)).as("the pause for the host").isZero();
    flap(gateway, 1);
    assertThat(count(fresh)).isBetween(ACTORS / 2 - 3, ACTORS / 2);
  }

  @Test
  void a_flapping_host_delays_rebalancing_by_at_most_ten_leases_and_receives_no_actors() {
    join("n1", Hosting.ANY);
    placeAll();
    ManualMember fresh = join("n2", Hosting.ANY);
    ManualMember flaps = join("n3", Hosting.ANY);

    flap(flaps, 4);
    assertThat(count(fresh)).isZero();
    flap(flaps, 1);
    assertThat(count(fresh)).as("after ten leases").isPositive();
    flap(flaps, 1);
    assertThat(count(fresh)).isBetween(ACTORS / 2 - 3, ACTORS / 2);
    assertThat(flaps.listener().events()).noneMatch(event -> event.startsWith("activated"));
  }

  @Test
  void rebalancing_begins_within_ten_leases_even_if_hosts_keep_joining() {
    join("n1", Hosting.ANY);
    placeAll();

    for (int i = 0; i < 5; i++) {
      assertThat(count(members.get(0))).isEqualTo(ACTORS);
      join("new" + i, Hosting.ANY);
      pass(LEASE.multipliedBy(2).minus(ManualMember.SETTINGS.pollInterval()));
    }

    assertThat(count(members.get(0))).isLessThan(ACTORS);
  }

  @Test
  @Tag("slow")
  void only_the_restarting_host_stops_actors_during_a_long_rolling_restart() {
    IntStream.range(0, 10).forEach(i -> join("n" + i, Hosting.ANY));
    placeAll();

    for (ManualMember restarts : members) {
      members.forEach(member -> member.listener().clear());
      restarts.driver().leave();
      pass(LEASE);
      restarts.driver().join();
      pass(LEASE.multipliedBy(2));

      assertThat(members.stream().filter(member -> !member.equals(restarts))
          .flatMap(member -> member.listener().events().stream())).noneMatch(event -> event.startsWith("deactivated"));
    }
    assertThat(members.stream().mapToInt(HostChurnTest::count).sum()).isEqualTo(ACTORS);
  }
}
