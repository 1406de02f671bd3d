package dev.rollcall.runtime.placement;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.Refusal;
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
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.Store;
import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * plan, and commits the plan. All sources retry in the same way:
 *
 * <ul>
 *   <li>A plan that fails in the store is never repeated. After a backoff, the source supplies the
 *       candidates again, so that the strategy sees new loads.
 *   <li>An actor that the strategy {@linkplain PlacementPlan declines} waits for the source's next pass over its
 *       actors. The source continues with the others at once.
 * </ul>
 *
 * <p>Each source of candidates has its own placer, and passes it one batch at a time.
 */
final class Placer {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final MemberContext member;
  private final PlacementContext context;
  private final Supplier<ProcessState> process;
  private final Backoff backoff;
  /** When the source may supply candidates again after a commit that was not performed. */
  private final Deadline retry;
  private volatile Call call =
      new Call(PlacementBatch.EMPTY, 0, CompletableFuture.completedFuture(PlacementPlan.none(PlacementBatch.EMPTY)));
  /** Receives the plan of the latest {@link #begin}; null once it has, or if the plan is no longer wanted. */
  private @Nullable Consumer<PlacementPlan> receiver;
  private volatile boolean hasThrown;
  private volatile boolean hasDeclined;
  /** Describes the strategy's latest failure, until a whole pass has had none. */
  private Optional<Complaint> failure = Optional.empty();
  private volatile boolean hasFailedInPass;

  Placer(MemberContext member, PlacementContext context, Supplier<ProcessState> process) {
    this.member = member;
    this.context = context;
    this.process = process;
    this.backoff = member.retryBackoff();
    this.retry = member.clock.deadline();
  }

  private record Call(PlacementBatch batch, long sinceNanos, CompletableFuture<PlacementPlan> answer) {}

  <T> T read(Function<PlacementView, T> reader) {
    return PlacementView.read(member.node, process.get(), member.damage::found, reader);
  }

  /** Calls the strategy on this thread, which must be a worker. Without hosts, the plan is empty at once. */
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

  /** Reports each class of exception once, because the strategy throws again for each half that has the same actor. */
  private PlacementPlan plan(PlacementBatch batch) {
    Map<Class<?>, Throwable> reported = new LinkedHashMap<>();
    PlacementPlan plan = context.choose(batch, thrown -> {
      if (reported.putIfAbsent(thrown.getClass(), thrown) == null) {
        member.supervisor.report(thrown);
      }
    });
    int failed = plan.failed().size();
    if (failed == 0) {
      // No request or health issue will show these exceptions.
      reported.values().forEach(thrown -> member.failures.error("placement failed", "; no actor is affected", thrown));
    } else {
      hasThrown = true;
    }
    boolean hasAnswered = failed < batch.candidates().size();
    if (hasAnswered && (hasThrown || plan.declinesAny())) {
      hasDeclined = true;
    }
    return plan;
  }

  /**
   * Returns whether the strategy has declined particular actors of this source, even in a plan that was not delivered.
   * An exception counts only if the strategy has answered for another actor since, because it may be unavailable.
   */
  boolean hasDeclined() {
    return hasDeclined;
  }

  /** Returns whether the source may proceed: the strategy is not running, and no backoff is pending. */
  boolean isReady() {
    return left() == 0;
  }

  /** Returns the nanoseconds until the source may proceed. While the strategy runs, that takes a wake-up. */
  long left() {
    if (!call.answer.isDone()) {
      return Deadline.NEVER;
    }
    return retry.isAhead() ? retry.left() : 0;
  }

  /** Returns whether a plan has been asked for, and is neither delivered nor discarded. */
  boolean isDeliveryPending() {
    return receiver != null;
  }

  /** Passes a finished plan to its receiver, and returns whether there was one. */
  boolean deliver() {
    Consumer<PlacementPlan> then = receiver;
    if (then == null || !call.answer.isDone()) {
      return false;
    }
    receiver = null;
    PlacementPlan plan = call.answer.join();
    List<ActorId> failed = plan.failed();
    if (!failed.isEmpty()) {
      Throwable cause = plan.failure(failed.get(0)).orElseThrow();
      member.failures.error("placement failed", " actor=" + failed.get(0) + "; will retry", cause);
      hasFailedInPass = true;
      failure = Optional.of(new Complaint(Code.PLACEMENT_FAILED,
          "the placement strategy failed to place " + actors(failed.size()) + ": " + cause));
    }
    then.accept(plan);
    return true;
  }

  /** Records that the source has supplied all its candidates. A pass without a failure clears the health issue. */
  void passEnded() {
    failure = hasFailedInPass ? failure : Optional.empty();
    hasFailedInPass = false;
  }

  /** Discards the plan that has not been delivered yet. */
  void cancel() {
    receiver = null;
  }

  /** Like {@link #cancel}, but also clears the strategy's failure from the member's health. */
  void reset() {
    cancel();
    failure = Optional.empty();
    hasFailedInPass = false;
  }

  /**
   * Moves all actors of the plan in one step, on this thread. A conflict or an unknown outcome begins a backoff. If the
   * store is unavailable, the caller decides when to try again.
   */
  ActorOutcome commit(PlacementPlan plan, Class<? extends ActorAction> action) {
    ActorOutcome outcome = plan.commit(member.node, process.get(), context.actions.action(action));
    if (outcome instanceof ActorOutcome.Performed) {
      backoff.reset();
    } else if (!outcome.equals(new ActorOutcome.Refused(Refusal.STORE_UNAVAILABLE))) {
      retry.in(backoff.next());
    }
    return outcome;
  }

  /** Places each of the given actors of the plan in a step of its own, on request threads. Halves a failed group. */
  CompletableFuture<Void> commitEach(
      Store store, PlacementPlan plan, List<ActorId> actors, BiConsumer<ActorId, StepGroup.Result> results) {
    PlaceActor action = context.actions.action(PlaceActor.class);
    return DONE.thenComposeAsync(_ -> {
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

  /** Returns a health issue if the strategy threw, or has been running for longer than a lease duration. */
  Optional<Complaint> complaint() {
    Call latest = call;
    Duration taken = member.clock.since(latest.sinceNanos);
    if (!latest.answer.isDone() && taken.compareTo(member.config.leaseDuration()) > 0) {
      return Optional.of(new Complaint(Code.PLACEMENT_BLOCKED, "the placement strategy has run for "
          + taken.toMillis() + " ms to place " + actors(latest.batch.candidates().size())));
    }
    return failure;
  }

  private static String actors(int count) {
    return count == 1 ? "an actor" : count + " actors";
  }
}
