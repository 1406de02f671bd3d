package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.PrimaryFence;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The contract of fences, for each role and each documented way to check one: if the role changes hands between the
 * check and the commit, the write does not commit. The members run in virtual time.
 */
public abstract class FenceContract {
  protected static final Bytes LEDGER = Bytes.utf8("ledger");
  private static final ActorId CART = ActorId.of("cart");
  private static final List<Role> ROLES = List.of(new Role("primary", TwoMembers::primary),
      new Role("leader", TwoMembers::leader), new Role("lock holder", TwoMembers::lockHolder),
      new Role("actor host", TwoMembers::actorHost), new Role("moved worker", TwoMembers::movedWorker),
      new Role("reopened worker", TwoMembers::reopenedWorker));

  /** A way to check a fence. */
  public record Route(String name, FencedWrite write) {}

  /** Writes a value to the ledger, and retries after a conflict. */
  public interface FencedWrite {
    void run(Fence fence, Runnable afterCheck, Bytes value);
  }

  private record Role(String name, Function<TwoMembers, Term> begin) {}

  private record Term(Fence fence, Runnable takeover) {}

  protected abstract Store store();

  /** Returns the routes that every store has. */
  protected Stream<Route> routes() {
    return Stream.of(new Route("Store.run", this::inRun), new Route("Store.begin", this::inOwnLoop));
  }

  private void inRun(Fence fence, Runnable afterCheck, Bytes value) {
    store().run(transaction -> {
      fence.check(transaction);
      afterCheck.run();
      transaction.set(LEDGER, value);
    });
  }

  /** A prefetch reads without a conflict, so a check that finds the cached value must add one. */
  private void inOwnLoop(Fence fence, Runnable afterCheck, Bytes value) {
    CommitOutcome outcome;
    do {
      try (Transaction transaction = store().begin()) {
        transaction.prefetch(reads -> store().call(all -> all.getRange(KeyRange.ALL, Transaction.UNLIMITED, false))
            .forEach(entry -> reads.key(entry.key())));
        fence.check(transaction);
        afterCheck.run();
        transaction.set(LEDGER, value);
        outcome = transaction.tryCommit();
      }
    } while (outcome instanceof CommitOutcome.Conflict);
  }

  @TestFactory
  protected Stream<DynamicTest> a_takeover_between_the_check_and_the_commit_rejects_the_write() {
    return routes().flatMap(
        route -> ROLES.stream().map(role -> dynamicTest(role.name + ", " + route.name, () -> race(role, route))));
  }

  private void race(Role role, Route route) {
    StoreFixture.commit(store(), transaction -> transaction.clearRange(KeyRange.ALL));
    try (TwoMembers members = new TwoMembers(store())) {
      Term term = role.begin.apply(members);
      route.write.run(term.fence, () -> {}, Bytes.utf8("in time"));

      assertThatThrownBy(() -> route.write.run(term.fence, term.takeover, Bytes.utf8("too late")),
          "%s, %s", role.name, route.name).isInstanceOf(StaleFenceException.class);

      Bytes written = store().call(transaction -> transaction.get(LEDGER));
      assertThat(written).isEqualTo(Bytes.utf8("in time"));
    }
  }

  /** Gives a role to the first member, and then to a successor. */
  private static final class TwoMembers implements AutoCloseable {
    private final List<Fence> workers = new ArrayList<>();
    private final ManualMember first;
    private final ManualMember second;

    TwoMembers(Store store) {
      first = member("n1", store);
      second = member("n2", store);
      ManualMember.join(first, second);
    }

    private ManualMember member(String id, Store store) {
      return new ManualMember(id, store, new RecordingLogger(), all -> Environments.withFactory(all, (actor, fence) -> {
        workers.add(fence);
        return () -> {};
      }, Runnable::run, Runnable::run));
    }

    Term primary() {
      return new Term(PrimaryFence.of(first.context(), first.driver().process()), () -> {
        await(first.driver().resign());
        advanceUntil(() -> second.driver().process().believesPrimary());
      });
    }

    Term leader() {
      Election election = first.driver().election("compactor");
      await(election.campaign());
      return new Term(election.fence().orElseThrow(), () -> {
        await(election.resign());
        await(second.driver().election("compactor").campaign());
      });
    }

    Term lockHolder() {
      ClusterLock.Held held = await(first.driver().lock("ledger").acquireAsync());
      return new Term(held.fence(), () -> {
        held.close();
        await(second.driver().lock("ledger").acquireAsync());
      });
    }

    Term actorHost() {
      activate();
      return new Term(first.driver().actors().fence(CART).orElseThrow(), this::move);
    }

    Term movedWorker() {
      activate();
      return new Term(workers.get(0), this::move);
    }

    /** The worker is closed when its lease expires. Its successor has the same host and the same epoch. */
    Term reopenedWorker() {
      activate();
      return new Term(workers.get(0), () -> {
        first.pauseFor(ManualMember.CONFIG.leaseDuration());
        first.driver().runTimers();
        advanceUntil(() -> workers.size() == 2);
        assertThat(workers.get(1).token()).isEqualTo(workers.get(0).token());
      });
    }

    private void activate() {
      await(first.driver().actors().activate(CART));
      advanceUntil(() -> workers.size() == 1);
    }

    private void move() {
      await(first.driver().actors().move(CART, second.context().self()));
      advanceUntil(() -> workers.size() == 2);
    }

    private <T> T await(CompletableFuture<T> future) {
      advanceUntil(future::isDone);
      return future.join();
    }

    private void advanceUntil(BooleanSupplier condition) {
      ManualMember.timeUntil(condition, Duration.ofMillis(50), first, second);
    }

    @Override
    public void close() {
      first.driver().close();
      second.driver().close();
    }
  }
}
