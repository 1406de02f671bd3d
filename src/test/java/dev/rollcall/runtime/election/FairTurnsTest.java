package dev.rollcall.runtime.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Election;
import dev.rollcall.LeastLoaded;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that locks and elections are fair when each member competes again right after its turn. */
@Tag("slow")
class FairTurnsTest {
  private static final Duration TICK = Duration.ofMillis(1);
  private static final int TURNS = 100;

  private final MemoryStore store = new MemoryStore();
  private final AtomicInteger transactions = new AtomicInteger();
  private final List<Contender> contenders = new ArrayList<>();
  /** The first member's delayed transactions, each with the tick at which it runs. */
  private final Queue<Map.Entry<Integer, Runnable>> delayed = new ArrayDeque<>();
  private ManualMember[] members = {};
  /** The simulated latency, in ticks, of each election transaction of the first member. */
  private int lag;
  private int now;

  private static final class Contender {
    private final Supplier<CompletableFuture<Runnable>> acquire;
    /** The pending acquisition. Its result is an action that releases the lock or resigns. */
    private CompletableFuture<Runnable> request;
    private int heldFor;
    private int turns;

    Contender(Supplier<CompletableFuture<Runnable>> acquire) {
      this.acquire = acquire;
      this.request = acquire.get();
    }

    void tick(int holdTicks) {
      if (request.isDone() && heldFor++ == holdTicks) {
        request.join().run();
        turns++;
        heldFor = 0;
        request = acquire.get();
      }
    }
  }

  private void join(int count) {
    HookedLink link = new HookedLink(store);
    link.onCall(call -> transactions.addAndGet(call.name().equals("begin") ? 1 : 0));
    members = IntStream.rangeClosed(1, count).mapToObj(i -> new ManualMember("n" + i, link, Runnable::run,
        i == 1 ? this::delay : Runnable::run, Runnable::run, new LeastLoaded())).toArray(ManualMember[]::new);
    ManualMember.join(members);
  }

  private void delay(Runnable task) {
    if (lag == 0) {
      task.run();
    } else {
      delayed.add(Map.entry(now + lag, task));
    }
  }

  private void lock(int member, String name) {
    contenders
        .add(new Contender(() -> members[member].driver().lock(name).acquireAsync().thenApply(held -> held::close)));
  }

  private void campaign(int member, String name) {
    Election election = members[member].driver().election(name);
    contenders.add(new Contender(() -> election.campaign().thenApply(term -> election::resign)));
  }

  /** Runs the given number of acquisitions, and returns the mean number of ticks between consecutive ones. */
  private double run(int turns, int holdTicks) {
    int ticks = 0;
    int done = 0;
    for (; done < turns; now++) {
      assertThat(ticks++).as("ticks").isLessThan(turns * (holdTicks + 500));
      while (!delayed.isEmpty() && delayed.element().getKey() <= now) {
        delayed.remove().getValue().run();
      }
      Arrays.stream(members).forEach(member -> member.advance(TICK));
      contenders.forEach(contender -> contender.tick(holdTicks));
      done = contenders.stream().mapToInt(contender -> contender.turns).sum();
    }
    return (double) ticks / turns;
  }

  private List<Integer> shares() {
    return contenders.stream().map(contender -> contender.turns).toList();
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "4, 40", "10, 0", "10, 40"})
  void four_members_share_a_contended_lock_equally_and_hand_it_over_within_milliseconds(int size, int holdTicks) {
    join(size);
    IntStream.range(0, 4).forEach(i -> lock(i, "stock"));
    assertThat(run(TURNS, holdTicks) - holdTicks).as("ms for a handover").isLessThan(3);
    assertThat(shares()).allMatch(turns -> turns == TURNS / 4);
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "4, 40", "10, 0", "10, 40"})
  void four_members_that_campaign_again_after_each_resignation_lead_equally_often(int size, int holdTicks) {
    join(size);
    IntStream.range(0, 4).forEach(i -> campaign(i, "stock"));
    run(TURNS, holdTicks);
    assertThat(shares()).allMatch(turns -> turns == TURNS / 4);
  }

  @Test
  void a_slow_member_gets_an_equal_share_of_a_contended_lock() {
    join(4);
    IntStream.range(0, 4).forEach(i -> lock(i, "stock"));
    lag = 8;
    run(TURNS, 40);
    assertThat(shares()).allMatch(turns -> turns == TURNS / 4);
  }

  @Test
  void a_member_with_many_lock_waiters_does_not_starve_a_member_with_one() {
    join(4);
    lock(0, "stock");
    IntStream.range(0, 8).forEach(i -> lock(1, "stock"));
    run(TURNS, 3);
    assertThat(shares().get(0)).isGreaterThan(45);
  }

  @Test
  void the_only_user_of_a_lock_reacquires_it_without_delay_but_does_not_starve_a_newcomer() {
    join(10);
    lock(1, "stock");
    assertThat(run(TURNS, 0)).isLessThan(5);
    lock(0, "stock");
    lag = 2;
    run(3 * TURNS, 0);
    assertThat(shares().get(1)).isGreaterThan(TURNS / 2);
  }

  @Test
  void a_member_with_35_ms_of_extra_latency_gets_an_equal_share_of_a_contended_lock() {
    join(4);
    IntStream.range(0, 4).forEach(i -> lock(i, "stock"));
    lag = 35;
    run(140, 150);
    assertThat(shares().get(0)).isEqualTo(35);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 100})
  void the_number_of_transactions_per_acquisition_does_not_grow_with_the_number_of_contended_locks(int locks) {
    join(10);
    IntStream.range(0, 10 * locks).forEach(i -> lock(i % 10, "stock-" + i / 10));
    transactions.set(0);
    run(30 * locks, 5);
    assertThat(transactions.get() / (30 * locks)).isLessThan(locks == 1 ? 8 : 3);
    assertThat(shares()).allMatch(turns -> turns > 0);
  }
}
