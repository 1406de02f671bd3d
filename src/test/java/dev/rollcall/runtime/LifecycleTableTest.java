package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.helpers.NOPLogger;

/**
 * Tests every API call of a member in every lifecycle state. A call either succeeds, fails promptly, or waits until the
 * member moves to another state.
 */
@Tag("slow")
class LifecycleTableTest {
  private static final String TABLE = """
      call        NEW   ACTIVE NO_LEASE STOPPING RELEASING DRAINING LEFT  EVICTED CLOSED
      join        ok    ok     waits    waits    waits     waits    ok    ok      fails
      leave       ok    ok     waits    waits    waits     waits    ok    ok      fails
      stepDown    ok    ok     ok       ok       ok        ok       ok    ok      fails
      close       ok    ok     ok       ok       ok        ok       ok    ok      ok
      getters     ok    ok     ok       ok       ok        ok       ok    ok      ok
      details     ok    ok     fails    ok       ok        ok       ok    ok      ok
      activate    fails ok     fails    fails    fails     fails    fails fails   fails
      place       fails ok     fails    ok       ok        ok       fails fails   fails
      deactivate  fails ok     fails    waits    fails     fails    fails fails   fails
      move        fails ok     fails    fails    fails     fails    fails fails   fails
      locate      ok    ok     fails    ok       ok        ok       ok    ok      fails
      worker      fails ok     fails    fails    fails     fails    fails fails   fails
      campaign    waits ok     waits    waits    waits     waits    waits fails   fails
      register    ok    ok     ok       ok       ok        ok       ok    ok      ok
      resign      ok    ok     ok       ok       ok        ok       ok    ok      fails
      leader      ok    ok     fails    ok       ok        ok       ok    ok      fails
      acquire     waits ok     waits    ok       fails     fails    fails fails   fails
      tryAcquire  fails ok     fails    ok       fails     fails    fails fails   fails
      """;
  private static final ActorId HOSTED = ActorId.of("hosted");
  private static final ActorId VACANT = ActorId.of("vacant");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember peer = new ManualMember("n1", store);
  private CompletableFuture<Void> workerClosed = CompletableFuture.completedFuture(null);
  private CompletableFuture<Void> drained = CompletableFuture.completedFuture(null);
  private final ManualMember member = new ManualMember("n2", link, NOPLogger.NOP_LOGGER,
      all -> Environments.withFactory(
          new MemberEnvironment(
              all.code().withDrain(() -> drained), all.executors(), all.options().withBalances(false)),
          (actor, fence) -> () -> {}, Runnable::run, close -> workerClosed.thenRun(close)));
  private final MemberDriver driver = member.driver();

  enum State {
    NEW, ACTIVE, NO_LEASE, STOPPING, RELEASING, DRAINING, LEFT, EVICTED, CLOSED
  }

  static Stream<Arguments> cells() {
    List<String[]> rows = TABLE.lines().map(line -> line.split(" +", -1)).toList();
    return rows.stream().skip(1).flatMap(row -> IntStream.range(1, row.length)
        .mapToObj(column -> Arguments.of(row[0], State.valueOf(rows.get(0)[column]), row[column])));
  }

  @ParameterizedTest(name = "{0} in {1}: {2}")
  @MethodSource("cells")
  void each_api_call_succeeds_or_fails_or_waits_as_specified_for_each_lifecycle_state_of_the_member(String call,
      State state, String expected) {
    ManualMember.join(peer);
    Runnable endOfState = enter(state);

    CompletableFuture<?> result = CompletableFuture.completedFuture(call).thenCompose(this::invoke);
    pass(LEASE.dividedBy(4));

    assertThat(!result.isDone() ? "waits" : result.isCompletedExceptionally() ? "fails" : "ok").as("%s", result)
        .isEqualTo(expected);
    if (!result.isDone()) {
      endOfState.run();
      if (call.equals("campaign")) {
        // A campaign stays pending after the member leaves, so rejoin to let it complete.
        driver.join();
      }
      pass(LEASE.multipliedBy(2));
      assertThat(result).isCompleted();
    }
  }

  private void pass(Duration time) {
    ManualMember.advance(time, peer, member);
  }

  /** Puts the member into the given state, and returns an action that ends that state. */
  private Runnable enter(State state) {
    Runnable end = driver::join;
    if (state != State.NEW) {
      ManualMember.join(peer, member);
      driver.actors().activate(HOSTED).join();
    }
    switch (state) {
      case NEW, ACTIVE -> {}
      case NO_LEASE -> {
        link.cut();
        member.advance(LEASE);
        end = link::heal;
      }
      case STOPPING -> {
        workerClosed = new CompletableFuture<>();
        end = () -> workerClosed.complete(null);
        driver.leave();
      }
      case RELEASING -> {
        end = member.advanceUntilDone(driver.lock("held").acquireAsync())::close;
        driver.leave();
      }
      case DRAINING -> {
        drained = new CompletableFuture<>();
        end = () -> drained.complete(null);
        driver.leave();
      }
      case LEFT -> driver.leave();
      case EVICTED ->
          store.run(transaction -> Kinds.EVICTION.put(Registry.writable(transaction, member.context().keys()),
              driver.process().incarnation(), member.context().self()));
      case CLOSED -> driver.close();
    }
    pass(LEASE.multipliedBy(2));
    return end;
  }

  /**
   * Makes the named API call asynchronously. Blocking lock calls only wrap asynchronous ones, so they are covered too.
   */
  private CompletableFuture<?> invoke(String call) {
    Actors actors = driver.actors();
    Election election = driver.election("reports");
    return switch (call) {
      case "join" -> request(driver::join);
      case "leave" -> request(driver::leave);
      case "stepDown" -> request(driver::resign);
      case "close" -> CompletableFuture.runAsync(driver::close, Runnable::run);
      case "getters" -> CompletableFuture.completedFuture(List.of(driver.state(), driver.process(), driver.primary(),
          driver.health(), driver.ledElections(), actors.runs(HOSTED), actors.running(), actors.count(),
          actors.fence(HOSTED), election.isLeader(), election.fence()));
      case "details" -> CompletableFuture.completedFuture(driver.read(Registry::records));
      case "activate" -> actors.activate(VACANT);
      case "place" -> actors.place(VACANT);
      case "deactivate" -> actors.deactivate(HOSTED);
      case "move" -> actors.move(HOSTED, peer.context().self());
      case "locate" -> actors.locate(HOSTED);
      case "worker" -> actors.worker(HOSTED, AutoCloseable.class);
      case "campaign" -> election.campaign();
      case "register" -> CompletableFuture.runAsync(() -> {
        election.listen(new ElectionListener() {});
        election.openWhileLeading(() -> () -> {});
      }, Runnable::run);
      case "resign" -> election.resign();
      case "leader" -> election.leader();
      case "acquire" -> driver.lock("free").acquireAsync();
      case "tryAcquire" -> driver.lock("free").tryAcquireAsync().thenApply(Optional::orElseThrow);
      default -> throw new IllegalArgumentException(call);
    };
  }

  /** Wraps the request's future so that it is cancelled when the member closes, as {@link RunningMember} does. */
  private CompletableFuture<?> request(Supplier<CompletableFuture<?>> request) {
    return CompletableFuture.anyOf(member.openFuture(), request.get());
  }
}
