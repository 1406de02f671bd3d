package dev.rollcall.runtime.actors;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.POLL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterObserver;
import dev.rollcall.Complaint;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.dispatch.TaskQueue;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/** Tests opens that wait for other actors. They block real threads, and virtual time passes only while all do. */
class WaitingOpensTest {
  private static final int THREADS = Purpose.OPEN.quota();
  private static final int EXTRA = Purpose.OPEN_EXTRA.quota();
  private static final int ACCOUNTS = 40;
  private static final ActorId RATES = ActorId.of("rates");
  private static final ActorId TAXES = ActorId.of("taxes");
  /** The member notices the beginning of a stall only when it next runs. */
  private static final Duration STALL = LEASE.plus(POLL.multipliedBy(2));

  private final StoreLink link = new StoreLink(new MemoryStore());
  private final List<Host> hosts = new ArrayList<>();
  private final Queue<Runnable> unstarted = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();
  private final CompletableFuture<Void> loaded = new CompletableFuture<>();

  private interface Body {
    void run(ActorId actor) throws Exception;
  }

  private final class Host {
    private final Set<ActorId> begun = ConcurrentHashMap.newKeySet();
    private final Set<ActorId> open = ConcurrentHashMap.newKeySet();
    private final ManualMember member;
    private final Actors actors;
    private Body ofAccounts = account -> {};
    private Body ofOthers = actor -> {};

    Host() {
      this(UnaryOperator.identity());
    }

    Host(UnaryOperator<MemberEnvironment> change) {
      member = new ManualMember("n" + hosts.size(), link, NOPLogger.NOP_LOGGER,
          all -> change.apply(Environments.withExecutor(
              Environments.withFactory(all, (actor, fence) -> open(actor), pool(THREADS), Runnable::run),
              Purpose.OPEN_EXTRA, pool(EXTRA))));
      actors = member.driver().actors();
      hosts.add(this);
      member.driver().join();
      pass(POLL.multipliedBy(2));
    }

    private AutoCloseable open(ActorId actor) throws Exception {
      begun.add(actor);
      (actor.value().startsWith("account") ? ofAccounts : ofOthers).run(actor);
      open.add(actor);
      return () -> open.remove(actor);
    }

    /** Queues the opens of the accounts, and those of the other actors behind them. */
    void queue(int accounts, List<ActorId> others) {
      ids("account-" + member.context().self(), accounts).forEach(account -> actors.activate(account).join());
      others.forEach(other -> actors.activate(other).join());
    }

    CompletableFuture<Object> worker(ActorId actor) {
      return actors.worker(actor, Object.class);
    }

    void requestAllAccounts() {
      actors.running().keySet().stream().filter(actor -> actor.value().startsWith("account")).forEach(this::worker);
    }

    String issue() {
      return member.driver().health().complaints().stream()
          .filter(issue -> issue.code() == Complaint.Code.LISTENER_BLOCKED).findAny().orElseThrow().text();
    }
  }

  private static List<ActorId> ids(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> ActorId.of(prefix + "-" + i)).toList();
  }

  private Executor pool(int size) {
    TaskQueue queue = new TaskQueue(size);
    return task -> queue.add(task, unstarted::add).run();
  }

  /** Starts the requested threads one by one, and returns when each has ended or waits for an incomplete future. */
  private void settle() {
    await("all threads wait").until(this::isQuiet);
    for (Runnable task = unstarted.poll(); task != null; task = unstarted.poll()) {
      Thread thread = new Thread(task);
      threads.add(thread);
      thread.start();
      await("all threads wait").until(this::isQuiet);
    }
  }

  /** Collects all blockers before it tests any, because a thread may wake another before it blocks itself. */
  private boolean isQuiet() {
    threads.removeIf(thread -> !thread.isAlive());
    List<Object> blockers = threads.stream().map(LockSupport::getBlocker).toList();
    return blockers.stream().allMatch(each -> each instanceof ForkJoinPool.ManagedBlocker wait && !wait.isReleasable());
  }

  private void pass(Duration time) {
    settle();
    Duration step = POLL.dividedBy(4);
    for (long left = time.dividedBy(step); left > 0; left--) {
      for (Host host : hosts) {
        host.member.advance(step);
        settle();
      }
    }
  }

  @AfterEach
  void close() {
    hosts.forEach(host -> host.member.driver().close());
    loaded.complete(null);
    settle();
    assertThat(threads).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"allOf", "locate", "place", "activate"})
  @Tag("slow")
  void a_worker_that_opens_wait_for_indirectly_opens_after_a_lease_and_before_other_requested_ones(String way) {
    Host host = new Host();
    host.queue(ACCOUNTS, List.of(RATES));
    IntStream.range(0, 2 * THREADS).forEach(i -> host.requestAllAccounts());
    CompletableFuture<Void> reply = CompletableFuture.allOf(host.worker(RATES));
    host.ofAccounts = account -> {
      CompletableFuture<?> request = switch (way) {
        case "allOf" -> CompletableFuture.allOf(host.worker(RATES));
        case "locate" -> host.actors.locate(RATES);
        case "place" -> host.actors.place(RATES);
        default -> host.actors.activate(RATES);
      };
      CompletableFuture.allOf(request, reply).join();
    };

    pass(LEASE.minus(POLL));
    assertThat(host.begun).hasSize(THREADS);
    pass(POLL.multipliedBy(3));
    assertThat(host.open).hasSize(ACCOUNTS + 1);
  }

  @Test
  void workers_that_need_another_reopen_after_an_outage() {
    Host host = new Host();
    host.ofAccounts = account -> host.worker(RATES).join();
    host.queue(0, List.of(RATES));
    host.queue(ACCOUNTS, List.of());
    settle();

    link.cutOff();
    pass(STALL);
    assertThat(host.open).isEmpty();
    link.heal();
    pass(LEASE);

    assertThat(host.open).hasSize(ACCOUNTS + 1);
  }

  @Test
  void two_members_whose_opens_all_wait_for_the_other_recover_after_a_lease() {
    Host first = new Host();
    Host second = new Host();
    first.ofAccounts = account -> second.worker(TAXES).join();
    second.ofAccounts = account -> first.worker(RATES).join();
    first.queue(ACCOUNTS, List.of(RATES));
    second.queue(ACCOUNTS, List.of(TAXES));
    hosts.forEach(Host::requestAllAccounts);

    pass(STALL);

    assertThat(hosts).allSatisfy(host -> assertThat(host.open).hasSize(ACCOUNTS + 1));
  }

  @Test
  void a_worker_opens_if_all_opens_have_looked_it_up_through_an_observer() {
    Host host = new Host();
    host.queue(THREADS, List.of(RATES));
    CompletableFuture<Void> reply = CompletableFuture.allOf(host.worker(RATES));
    try (ClusterObserver observer = ClusterObserver.open(link, "test")) {
      host.ofAccounts = account -> {
        assertThat(observer.locate(RATES)).isPresent();
        reply.join();
      };
      settle();
      await("all opens wait for the reply").until(() -> reply.getNumberOfDependents() == THREADS);
    }

    pass(STALL);

    assertThat(host.open).hasSize(THREADS + 1);
  }

  @Test
  void a_worker_opens_if_all_opens_wait_for_a_lock_whose_holder_needs_it() {
    Host host = new Host();
    ClusterLock lock = host.member.driver().lock("schema");
    ClusterLock.Held held = host.member.advanceUntilDone(lock.acquireAsync());
    host.ofAccounts = account -> lock.acquire().close();
    host.queue(THREADS, List.of(RATES));
    pass(STALL);
    assertThat(host.issue()).contains("account-n0-0 for the lock schema");

    host.worker(RATES).thenRun(held::close);
    pass(LEASE.multipliedBy(2));

    assertThat(host.open).hasSize(THREADS + 1);
  }

  @Test
  void a_requested_worker_opens_if_all_opens_wait_for_leadership() {
    Host leader = new Host();
    Host host = new Host();
    leader.member.advanceUntilDone(leader.member.driver().election("billing").campaign());
    host.ofAccounts = account -> host.member.driver().election("billing").campaign().join();
    host.queue(THREADS, List.of(RATES));
    host.worker(RATES);

    pass(STALL);

    assertThat(host.open).containsExactly(RATES);
    leader.member.driver().election("billing").resign();
    pass(LEASE);
    assertThat(host.open).hasSize(THREADS + 1);
  }

  @Test
  void slow_opens_keep_their_limit_although_all_workers_are_requested() {
    Host host = new Host();
    host.ofAccounts = account -> {
      host.worker(RATES).join();
      host.actors.locate(account).join();
      host.member.driver().lock(account.value()).acquire().close();
      loaded.join();
    };
    host.queue(ACCOUNTS, List.of(RATES));
    host.requestAllAccounts();

    pass(LEASE.multipliedBy(20));

    assertThat(host.begun).hasSize(THREADS + 1).contains(RATES);
    assertThat(host.issue()).doesNotContain("may be waiting").contains("without a thread: ").endsWith(" and 4 more");
  }

  @Test
  void opens_that_exceed_the_start_timeout_do_not_count_as_slow() {
    Host host = new Host(all -> Environments.withActors(all, List.of(), Optional.of(POLL)));
    host.ofAccounts = account -> loaded.join();
    host.queue(THREADS, List.of(RATES));
    host.worker(RATES);

    pass(POLL.plus(STALL));

    assertThat(host.open).containsExactly(RATES);
  }

  @Test
  @Tag("slow")
  void stalls_double_the_extra_threads_up_to_half_of_the_quota() {
    Host host = new Host();
    host.ofAccounts = account -> CompletableFuture.allOf(host.actors.locate(RATES), loaded).join();
    host.queue(THREADS + EXTRA, List.of());
    host.requestAllAccounts();

    List<Integer> extra = new ArrayList<>();
    for (int i = 0; i < 24; i++) {
      pass(LEASE.dividedBy(2));
      extra.add(host.begun.size() - THREADS);
    }

    assertThat(extra.stream().distinct()).containsExactly(0, 1, 2, 4, 8, 16, 32, EXTRA / 2);
  }

  @Test
  @Tag("slow")
  void an_open_that_needs_many_slow_workers_lends_its_place_to_one_at_a_time() {
    Host host = new Host();
    List<ActorId> parts = ids("part", ACCOUNTS);
    host.ofAccounts = account -> parts.stream().map(host::worker).toList().forEach(CompletableFuture::join);
    host.ofOthers = part -> loaded.join();
    host.queue(THREADS, parts);

    settle();
    assertThat(host.begun).hasSize(THREADS + 1);
    loaded.complete(null);
    settle();
    assertThat(host.open).hasSize(THREADS + ACCOUNTS);
  }

  @Test
  void opens_may_wait_until_queued_actors_are_moved_or_deactivated() {
    Host host = new Host();
    Host other = new Host();
    host.ofAccounts = account -> {
      if (host.begun.size() == THREADS) {
        host.actors.move(RATES, other.member.context().self()).join();
        CompletableFuture.allOf(host.actors.deactivate(TAXES)).join();
        loaded.complete(null);
      }
      loaded.join();
    };
    host.queue(THREADS, List.of(RATES, TAXES));

    pass(POLL);
    assertThat(other.open).containsExactly(RATES);
    pass(ManualMember.SETTINGS.drainTimeout());
    assertThat(host.open).hasSize(THREADS);
  }

  private Host hostOfChain(int length) {
    Host host = new Host();
    List<ActorId> chain = ids("link", length);
    host.ofAccounts = account -> host.worker(chain.get(0)).join();
    host.ofOthers = actor -> {
      int next = chain.indexOf(actor) + 1;
      if (next < length) {
        host.worker(chain.get(next)).join();
      }
    };
    host.queue(THREADS, chain);
    settle();
    return host;
  }

  @Test
  void a_chain_as_long_as_the_quota_opens_at_once() {
    assertThat(hostOfChain(EXTRA).open).hasSize(THREADS + EXTRA);
  }

  @Test
  @Tag("slow")
  void health_names_the_actor_that_a_longer_chain_leaves_without_a_thread() {
    Host host = hostOfChain(EXTRA + 1);

    pass(STALL);

    assertThat(host.begun).hasSize(THREADS + EXTRA);
    assertThat(host.issue()).contains("link-0 for link-1").endsWith("requested, but without a thread: link-" + EXTRA);
  }

  @Test
  void health_names_a_cycle_first_and_the_member_stays_ready() {
    Host host = new Host();
    host.ofAccounts = account -> host.worker(RATES).join();
    host.ofOthers = actor -> host.worker(actor.equals(RATES) ? TAXES : RATES).join();
    host.queue(ACCOUNTS, List.of(RATES, TAXES));

    pass(STALL);

    assertThat(host.issue()).contains("may be waiting: rates for taxes, taxes for rates, account-n0-0 for rates");
    assertThat(host.member.driver().health().isReady()).isTrue();
  }

  @Test
  void no_open_runs_outside_the_executor_of_the_application() {
    Host host = new Host(all -> Environments.withActorExecutor(all, pool(THREADS)));
    host.ofAccounts = account -> host.worker(RATES).join();
    host.queue(THREADS, List.of(RATES));

    pass(STALL);

    assertThat(host.begun).hasSize(THREADS);
    assertThat(host.issue()).contains("account-n0-0 for rates").endsWith("requested, but without a thread: rates");
  }
}
