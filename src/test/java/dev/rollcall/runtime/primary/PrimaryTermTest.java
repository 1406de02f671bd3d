package dev.rollcall.runtime.primary;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the primary's term ends with its lease. */
class PrimaryTermTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final Duration SLOT = ManualMember.SETTINGS.electionSlot();
  private static final Duration TICK = Duration.ofMillis(10);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", link);
  private final MemberDriver driver = n1.driver();

  @BeforeEach
  void becomePrimary() {
    ManualMember.join(n1);
    assertThat(reportedTerms()).containsExactly(1L, 1L);
    n1.listener().clear();
  }

  /** Returns the terms that {@code isPrimary()} and {@code primary()} report. */
  private List<Long> reportedTerms() {
    List<Long> terms = new ArrayList<>();
    if (driver.isPrimary(driver.process())) {
      terms.add(driver.process().primaryTerm());
    }
    driver.primary().map(PrimaryInfo::term).ifPresent(terms::add);
    return terms;
  }

  private Duration timeUntilPrimary() {
    return ManualMember.timeUntil(() -> reportedTerms().size() == 2, TICK, n1);
  }

  @Test
  void primary_lost_follows_lease_lost_while_a_store_call_hangs() {
    List<String> duringCall = new ArrayList<>();
    link.onBegin(() -> {
      link.onBegin(() -> {});
      n1.pauseFor(LEASE);
      driver.runTimers();
      duringCall.addAll(n1.listener().events());
    });

    n1.advance(LEASE);

    assertThat(duringCall).containsExactly("leaseLost", "primaryLost n1");
  }

  @Test
  void an_expired_term_is_never_reported_again_although_a_heartbeat_renews_the_lease() {
    List<Long> reported = new ArrayList<>();
    link.onCall(call -> reported.addAll(reportedTerms()));
    n1.listener().onEvent(event -> reported.addAll(reportedTerms()));

    n1.pauseFor(LEASE);
    assertThat(reportedTerms()).as("before the member has run").isEmpty();
    timeUntilPrimary();

    assertThat(reported).containsOnly(2L);
    assertThat(n1.listener().events())
        .containsExactly("leaseLost", "primaryLost n1", "leaseRegained", "primaryElected n1");
  }

  @Test
  void the_fence_of_an_expired_term_is_never_returned_again() {
    HookedLink ownLink = new HookedLink(new MemoryStore());
    AtomicLong pausedNanos = new AtomicLong();
    Set<Long> reported = ConcurrentHashMap.newKeySet();
    try (ClusterMember member = ClusterMember.builder("test", NodeId.of("n1"), ownLink).config(LONG_LEASE)
        .clock(() -> System.nanoTime() + pausedNanos.get()).warmUp(false).start()) {
      member.join();
      await("it is primary").until(member::isPrimary);
      ownLink.onCall(call -> {
        if (pausedNanos.get() > 0) {
          member.fence().map(Fence::token).ifPresent(reported::add);
        }
      });

      pausedNanos.set(LONG_LEASE.leaseDuration().toNanos());
      member.join(); // Wakes the member's thread.

      await("it has a new term").until(() -> reported.contains(2L));
      assertThat(reported).containsOnly(2L);
    }
  }

  @Test
  void a_lone_member_resigns_from_an_expired_term_and_is_primary_again_without_the_pause() {
    n1.pauseFor(LEASE);

    assertThat(timeUntilPrimary()).isLessThanOrEqualTo(SLOT);
    assertThat(n1.recordedMetrics()).filteredOn(line -> line.startsWith("PrimaryResign performed")).hasSize(1);
    assertThat(reportedTerms()).containsOnly(2L);
  }

  @Test
  void an_outage_that_the_lease_outlasts_does_not_end_the_term() {
    link.cut();
    n1.advance(LEASE.dividedBy(2));
    link.heal();
    n1.advance(LEASE);

    assertThat(reportedTerms()).containsExactly(1L, 1L);
    assertThat(n1.listener().events()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void primary_elected_and_primary_lost_alternate_wherever_the_lease_expires(long seed) {
    String repeat = Seeds.announce("PrimaryTermTest", seed);
    SplittableRandom random = new SplittableRandom(seed);
    link.tells(outcome -> random.nextInt(10) == 0 ? CommitOutcome.Unknown.INSTANCE : outcome);
    link.onCall(call -> {
      if (random.nextInt(100) == 0) {
        n1.pauseFor(LEASE);
        driver.runTimers();
      }
    });
    n1.advance(LEASE.multipliedBy(50));
    link.onCall(call -> {});
    link.tells(outcome -> outcome);
    timeUntilPrimary();

    List<String> events = n1.listener().events();
    boolean isPrimary = true;
    for (int i = 0; i < events.size(); i++) {
      String event = events.get(i);
      if (event.startsWith("primary")) {
        assertThat(event).as(repeat).isEqualTo(isPrimary ? "primaryLost n1" : "primaryElected n1");
        isPrimary = !isPrimary;
      } else if (event.equals("leaseLost") && isPrimary) {
        assertThat(events.get(i + 1)).as(repeat).isEqualTo("primaryLost n1");
      }
    }
    assertThat(isPrimary).as(repeat).isTrue();
    assertThat(events).filteredOn("primaryLost n1"::equals).as(repeat).hasSizeGreaterThan(3);
  }
}
