package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.FUTURES_COMPLETE;
import static dev.rollcall.tools.history.Guarantee.HANDLERS_KEEP_ORDER;
import static dev.rollcall.tools.history.Guarantee.STOPS_ONLY_FOR_CAUSE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint.Code;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.dispatch.TaskQueue;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Scenarios for stages, opens and handlers that block a member's threads, or wait on them for other requests. */
final class DispatchScenarios extends ClusterScript {
  private static final int REQUEST_THREADS = Purpose.ACTORS.quota();
  /** How long the stage of a failed placement runs before other failures overtake it. */
  private static final Duration SLOW_STAGE = Duration.ofMillis(50);

  private interface Wait {
    void until(CompletableFuture<?> future) throws Exception;
  }

  @Checks(FUTURES_COMPLETE)
  void a_stage_on_the_only_thread_of_an_executor_can_wait_for_a_request() {
    ScriptedMember n1 = joined(outsiderOnPool(1));
    Wait wait = anyDirectWait();

    await(stage(n1, "located", locate(n1), () -> wait.until(place(n1, "x"))).succeeds(), MOMENT);
  }

  @Checks(STOPS_ONLY_FOR_CAUSE)
  void a_request_that_waits_for_a_thread_across_a_rejoin_does_not_stop_the_next_worker() {
    ScriptedMember n1 = joined(outsiderOnPool(1));
    n1.take("x");
    n1.block("located");
    stage(n1, "located", locate(n1), () -> {});
    await(n1.saw("located"));
    n1.activate("x");
    n1.leave();
    n1.join();
    await(n1.saw(2, "start x"), LEASE);

    n1.unblockAll();

    keep(n1.works("x"), SOON);
  }

  @Checks(FUTURES_COMPLETE)
  void a_timed_wait_for_a_request_ends_on_time() {
    ScriptedMember n1 = member(WORKER);
    n1.take("x");
    n1.block("stop x");
    CompletableFuture<?> blocked = n1.deactivate("x").future();
    Supervisor.Code wait = () -> {
      n1.callback("waits");
      try {
        blocked.get(MOMENT.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        n1.callback("times out");
      }
    };

    either(() -> stage(n1, "located", locate(n1), wait), () -> {
      stage(n1, "has joined", n1.process().join(), wait);
    }, () -> {
      n1.on("start y", wait);
      n1.request("y");
    });
    await(n1.saw("waits"));
    awaitAfter(n1.saw("times out"), MOMENT);
  }

  @Checks(FUTURES_COMPLETE)
  void stages_on_all_request_threads_can_wait_for_combined_futures() {
    ScriptedMember n1 = member(WORKER);

    runOnAllRequestThreads(n1,
        actor -> awaitCombined(n1, locate(n1), place(n1, actor).thenCompose(placed -> locate(n1))));
  }

  @Checks(FUTURES_COMPLETE)
  void stages_on_all_request_threads_can_wait_for_workers_that_wait_for_requests() {
    ScriptedMember n1 = member(WORKER);

    runOnAllRequestThreads(n1, actor -> {
      n1.on("start " + actor, () -> locate(n1).join());
      n1.on("stop " + actor, () -> n1.api().election("e").leader().join());
      n1.activate(actor);
      worker(n1, actor).join();
      n1.deactivate(actor).future().join();
    });
  }

  @Checks(FUTURES_COMPLETE)
  void the_failure_of_a_retry_overtakes_the_stage_that_waits_for_it() {
    ScriptedMember n1 = oneOf(false, true) ? outsiderOnPool(REQUEST_THREADS) : outsider();
    List<Call<?>> stages = new ArrayList<>();
    for (String actor : names("a", 2 * REQUEST_THREADS)) {
      stages.add(stage(n1, "refused " + actor, place(n1, actor), () -> awaitCombined(n1, place(n1, actor))));
    }

    stages.forEach(stage -> awaitAfter(stage.succeeds(), SLOW_STAGE));
  }

  @Checks(FUTURES_COMPLETE)
  void failures_that_overtake_leave_one_request_thread_free() {
    ScriptedMember n1 = memberWithFailingStrategy();
    blockAllRequestThreadsButOne(n1, () -> {});

    Call<?> last = stage(n1, "refused last", place(n1, "last"), () -> {});
    keep(not(n1.saw("refused last")), POLL);
    expect(reportsHeldFailure(n1));
    await(stage(n1, "located", locate(n1), () -> {}).succeeds());
    n1.unblockAll();
    await(last.succeeds());
    expect(not(reportsHeldFailure(n1)));
  }

  @Checks(FUTURES_COMPLETE)
  void stages_that_leave_only_one_request_thread_can_wait_for_their_retries() {
    ScriptedMember n1 = memberWithFailingStrategy();
    List<Call<?>> stages = blockAllRequestThreadsButOne(n1, () -> awaitCombined(n1, place(n1, "retried")));

    n1.unblockAll();
    stages.forEach(stage -> await(stage.succeeds()));
  }

  @Checks(FUTURES_COMPLETE)
  void a_worker_that_all_opens_block_on_opens_at_once() {
    ScriptedMember n1 = member(WORKER);

    letAllOpensWaitFor(n1, "x", anyDirectWait());
    await(n1.works("x").and(allCallsAreDone()), AT_ONCE);
  }

  @Checks(FUTURES_COMPLETE)
  void a_worker_that_all_opens_wait_for_indirectly_opens_after_a_lease() {
    ScriptedMember n1 = member(WORKER);

    letAllOpensWaitFor(n1, "x", worker -> awaitCombined(n1, worker));
    awaitAt(n1.works("x"), now().plus(LEASE).minus(AT_ONCE), DETECTION);
    await(allCallsAreDone(), AT_ONCE);
  }

  @Checks(HANDLERS_KEEP_ORDER)
  void the_handlers_of_one_thread_run_one_at_a_time_also_after_the_worker_has_opened() {
    boolean isStrict = oneOf(false, true);
    ScriptedMember n1 = member(WORKER, builder -> builder.strictHandlerOrder(isStrict));
    List<String> handlers = names("handler ", 4);
    List<String> early = handlers.subList(0, 3);
    early.forEach(n1::block);
    either(() -> {}, () -> {
      n1.block("earlier 1");
      openWithBacklog(n1, names("earlier ", 2));
      await(n1.deactivate("x").succeeds());
    });

    openWithBacklog(n1, early);
    handle(n1, "x", handlers.get(3));
    for (int i = 1; i < handlers.size(); i++) {
      keep(not(n1.saw(handlers.get(i))), MOMENT);
      n1.unblock(handlers.get(i - 1));
      await(n1.saw(handlers.get(i)), AT_ONCE);
    }
  }

  @Checks(HANDLERS_KEEP_ORDER)
  void the_handlers_of_16_threads_run_at_once_during_and_after_a_start() {
    ScriptedMember n1 = member(WORKER);
    List<String> rounds = names("round ", 3);
    rounds.forEach(n1::block);
    n1.block("start x");
    n1.take("x");

    for (String caller : names("caller ", 16)) {
      n1.onThread(caller, () -> {
        rounds.forEach(round -> worker(n1, "x").thenRun(() -> n1.callback(round)).join());
        return null;
      });
    }
    keep(not(n1.saw(rounds.get(0))), MOMENT);
    n1.unblock("start x");
    for (String round : rounds) {
      await(n1.saw(16, round), AT_ONCE);
      n1.unblock(round);
    }
  }

  @Checks(FUTURES_COMPLETE)
  void the_handlers_of_two_starting_actors_can_wait_for_the_worker_of_the_other() {
    ScriptedMember n1 = member(WORKER);
    Wait wait = oneOf(anyDirectWait(), future -> awaitCombined(n1, future));
    List<Call<Void>> handlers = new ArrayList<>();
    for (String actor : List.of("x", "y")) {
      n1.block("start " + actor);
      n1.take(actor);
      n1.on("handler of " + actor, () -> wait.until(worker(n1, actor.equals("x") ? "y" : "x")));
      handlers.add(handle(n1, actor, "handler of " + actor));
      handlers.add(handle(n1, actor, "handler of " + actor));
    }

    n1.unblock("start x");
    either(() -> {}, () -> await(n1.saw("handler of x"), AT_ONCE));
    n1.unblock("start y");
    handlers.forEach(handler -> await(handler.succeeds(), AT_ONCE));
  }

  /** Starts a process whose request threads are a pool of the application. It does not join. */
  private ScriptedMember outsiderOnPool(int threads) {
    FleetMember machine = run().fleet().add();
    TaskQueue pool = new TaskQueue(threads);
    return run().start(machine, WORKER,
        builder -> builder.workers(task -> pool.add(task, machine.simulated()::inBackground).run()));
  }

  private ScriptedMember memberWithFailingStrategy() {
    return member(WORKER, builder -> builder.placement((candidates, loads) -> {
      throw new IllegalStateException("thrown by the scenario");
    }));
  }

  /** Runs more stages than there are request threads, each for an actor of its own, and expects all to return. */
  private void runOnAllRequestThreads(ScriptedMember member, Consumer<String> body) {
    member.block("located");
    List<Call<Void>> stages = names("a", 3 * REQUEST_THREADS).stream()
        .map(actor -> stage(member, "located", locate(member), () -> body.accept(actor))).toList();
    await(member.saw(REQUEST_THREADS, "located"));
    member.unblock("located");
    stages.forEach(stage -> await(stage.succeeds()));
  }

  /** Blocks stages of failed placements, each of which overtakes the earlier ones. */
  private List<Call<?>> blockAllRequestThreadsButOne(ScriptedMember member, Supervisor.Code afterwards) {
    List<Call<?>> stages = new ArrayList<>();
    for (String actor : names("a", REQUEST_THREADS - 1)) {
      member.block("refused " + actor);
      stages.add(stage(member, "refused " + actor, place(member, actor), afterwards));
      await(member.saw("refused " + actor));
    }
    return stages;
  }

  /** Queues the actor's open behind opens on all threads, which then wait for it. A call waits for each of them. */
  private void letAllOpensWaitFor(ScriptedMember member, String needed, Wait wait) {
    for (String actor : names("a", Purpose.OPEN.quota())) {
      member.block("start " + actor);
      member.on("start " + actor, () -> wait.until(worker(member, needed)));
      member.take(actor);
      member.call("worker(" + actor + ")", api -> worker(member, actor));
    }
    member.request(needed);
    await(member.owns(needed));
    keep(not(member.works(needed)), MOMENT);
    member.unblockAll();
  }

  /** Lets the handlers wait for a worker that is opening, and returns when the first one has begun. */
  private void openWithBacklog(ScriptedMember member, List<String> handlers) {
    member.block("start x");
    member.take("x");
    handlers.forEach(name -> handle(member, "x", name));
    keep(not(member.saw(handlers.get(0))), MOMENT);
    member.unblock("start x");
    await(member.saw(handlers.get(0)), AT_ONCE);
  }

  /** Requests the worker on the script's thread, with a handler that is a callback of that name. */
  private static Call<Void> handle(ScriptedMember member, String actor, String name) {
    return member.call("worker(" + actor + ") for " + name,
        api -> worker(member, actor).thenRun(() -> member.callback(name)));
  }

  /** Attaches a stage, which is a callback of that name. It runs whether the request succeeds or fails. */
  private static Call<Void> stage(ScriptedMember member, String name, CompletableFuture<?> request,
      Supervisor.Code body) {
    return member.call("handle(" + name + ")", api -> request.handle((value, failure) -> {
      member.callback(name);
      try {
        body.run();
        return null;
      } catch (Exception e) {
        throw new CompletionException(e);
      }
    }));
  }

  /** Returns one of the ways to wait that the member can see. */
  private Wait anyDirectWait() {
    return this.<Wait>oneOf(CompletableFuture::join, CompletableFuture::get, future -> future.get(1, TimeUnit.HOURS),
        future -> future.thenRun(() -> {}).join());
  }

  /** Waits in a way that the member cannot see, and ignores failures. */
  private static void awaitCombined(ScriptedMember member, CompletableFuture<?>... futures) {
    member.threads().join(CompletableFuture.allOf(futures).exceptionally(failure -> null));
  }

  /** Expects the condition to become true after the delay, neither earlier nor later. */
  private void awaitAfter(Condition condition, Duration delay) {
    awaitAt(condition, now().plus(delay).minusNanos(1), AT_ONCE);
  }

  private static Condition reportsHeldFailure(ScriptedMember member) {
    return new Condition(member + " reports that failures wait for a stage", () -> member.api().health().complaints()
        .stream().anyMatch(issue -> issue.code() == Code.EXECUTOR_STALLED && issue.text().contains("placement")));
  }

  private static CompletableFuture<?> locate(ScriptedMember member) {
    return member.api().actors().locate(ActorId.of("other"));
  }

  private static CompletableFuture<?> place(ScriptedMember member, String actor) {
    return member.api().actors().place(ActorId.of(actor));
  }

  private static CompletableFuture<?> worker(ScriptedMember member, String actor) {
    return member.api().actors().worker(ActorId.of(actor), AutoCloseable.class);
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).toList();
  }
}
