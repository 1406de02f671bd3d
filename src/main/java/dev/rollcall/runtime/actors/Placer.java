package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.Limits;
import dev.rollcall.migration.PlaceActor;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.PlacementPlan;
import dev.rollcall.migration.PlacementView;
import dev.rollcall.migration.StepGroup;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The placement pipeline: reads the eligible hosts for a batch of candidates, asks the application's strategy for a
 * plan, and commits the plan. A failed plan is never repeated. After a backoff, its source supplies the candidates
 * again, so that the strategy sees new loads.
 *
 * <p>Each source of candidates has its own placer, and passes it one batch at a time.
 */
final class Placer {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final MemberContext member;
  private final ActorContext context;
  private final Supplier<ProcessState> process;
  private volatile Call call =
      new Call(PlacementBatch.EMPTY, 0, CompletableFuture.completedFuture(PlacementPlan.none(PlacementBatch.EMPTY)));
  /** Receives the plan of the latest {@link #begin}; null once it has, or if the plan is no longer wanted. */
  private @Nullable Consumer<PlacementPlan> receiver;
  private String failure = "";

  Placer(MemberContext member, ActorContext context, Supplier<ProcessState> process) {
    this.member = member;
    this.context = context;
    this.process = process;
  }

  private record Call(PlacementBatch batch, long sinceNanos, CompletableFuture<PlacementPlan> answer) {}

  <T> T read(Function<PlacementView, T> reader) {
    return PlacementView.read(member.node, process.get(), member.damage::found, reader);
  }

  /**
   * Calls the strategy on this thread, which must be a worker. Without hosts, the plan is empty at once.
   *
   * @throws CompletionException if the strategy throws
   */
  PlacementPlan choose(PlacementBatch batch) {
    return batch.loads().isEmpty() ? PlacementPlan.none(batch) : call(batch, Runnable::run).join();
  }

  /**
   * Calls the strategy asynchronously, on a thread that is not shared with application requests. If the plan is not
   * ready at once, the member is woken when it is, and must then call {@link #deliver}.
   */
  void begin(PlacementBatch batch, Consumer<PlacementPlan> then) {
    receiver = then;
    CompletableFuture<PlacementPlan> answer = call(batch, member.dispatcher.placementThread::add);
    if (!answer.isDone()) {
      answer.whenComplete((plan, thrown) -> member.wake.run());
    }
  }

  private CompletableFuture<PlacementPlan> call(PlacementBatch batch, Executor executor) {
    CompletableFuture<PlacementPlan> answer = new CompletableFuture<>();
    call = new Call(batch, member.clock.now(), answer);
    if (batch.candidates().isEmpty()) {
      answer.complete(PlacementPlan.none(batch));
    } else {
      executor.execute(() -> Optional.ofNullable(member.supervisor.run(() -> answer.complete(plan(batch))))
          .map(CompletionException::new).ifPresent(answer::completeExceptionally));
    }
    return answer;
  }

  /** A strategy may start a host when it is offered none. If it throws instead, it had nothing to choose anyway. */
  private PlacementPlan plan(PlacementBatch batch) {
    try {
      return context.choose(batch);
    } catch (Throwable e) {
      if (batch.loads().isEmpty()) {
        return PlacementPlan.none(batch);
      }
      throw e;
    }
  }

  boolean isChoosing() {
    return !call.answer.isDone();
  }

  /** Passes a finished plan to its receiver, and returns whether there was one. It is empty if the strategy threw. */
  boolean deliver() {
    Consumer<PlacementPlan> then = receiver;
    if (then == null || isChoosing()) {
      return false;
    }
    receiver = null;
    PlacementPlan plan = PlacementPlan.none(call.batch);
    try {
      plan = call.answer.join();
      failure = "";
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      member.failures.error("placement failed", "; will retry", cause);
      failure = cause.toString();
    }
    then.accept(plan);
    return true;
  }

  /** Discards the plan that has not been delivered yet. */
  void cancel() {
    receiver = null;
  }

  /** Like {@link #cancel}, but also clears the strategy's failure from the member's health. */
  void reset() {
    cancel();
    failure = "";
  }

  /** Moves all actors of the plan in one step, on this thread. */
  ActorOutcome commit(PlacementPlan plan, Class<? extends ActorAction> action) {
    return plan.commit(member.node, process.get(), context.actions.action(action));
  }

  /** Places each of the given actors of the plan in a step of its own, on workers. Halves a failed group. */
  CompletableFuture<Void> commitEach(
      Store store, PlacementPlan plan, List<ActorId> actors, BiConsumer<ActorId, StepGroup.Result> results) {
    PlaceActor action = context.actions.action(PlaceActor.class);
    return DONE.thenComposeAsync(any -> {
      if (plan.commitEach(member.node.withStore(store), process.get(), action, actors, results)) {
        return DONE;
      }
      List<List<ActorId>> halves = StepGroup.halves(actors);
      CompletableFuture<Void> first = commitEach(store, plan, halves.get(0), results);
      // Concurrent placements on a node with an actor limit conflict, so run them in sequence.
      CompletableFuture<Void> turn = plan.limits().equals(Limits.NONE) ? DONE : first;
      return CompletableFuture.allOf(first, turn.thenCompose(done -> commitEach(store, plan, halves.get(1), results)));
    }, member.dispatcher.workers::add);
  }

  /** Returns whether the strategy threw instead of making the latest plan that was delivered. */
  boolean hasFailed() {
    return !failure.isEmpty();
  }

  /** Returns a health issue if the strategy threw, or has been running for longer than a lease duration. */
  Optional<Complaint> complaint() {
    Call latest = call;
    String thrown = failure;
    Duration taken = member.clock.since(latest.sinceNanos);
    if (!latest.answer.isDone() && taken.compareTo(member.config.leaseDuration()) > 0) {
      return Optional.of(new Complaint(Code.PLACEMENT_BLOCKED, "the placement strategy has run for "
          + taken.toMillis() + " ms to place " + actors(latest)));
    }
    return thrown.isEmpty() ? Optional.empty() : Optional.of(new Complaint(Code.PLACEMENT_FAILED,
        "the placement strategy failed to place " + actors(latest) + ": " + thrown));
  }

  private static String actors(Call call) {
    int count = call.batch.candidates().size();
    return count == 1 ? "an actor" : count + " actors";
  }
}
