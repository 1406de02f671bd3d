package dev.rollcall.runtime.placement;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.Complaint;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.Placement;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.PlacementPlan;
import dev.rollcall.migration.PlacementView;
import dev.rollcall.migration.StepGroup;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.NewWorkStore;
import dev.rollcall.runtime.dispatch.Reply;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.OwnershipTable;
import dev.rollcall.runtime.ownership.RetryBudget;
import dev.rollcall.runtime.ownership.UnderOwner;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the {@link Placer} with the actors that the application asks to place. While one batch runs, new requests
 * accumulate into the next batch. So each call of the strategy covers many actors and sees earlier placements. A slow
 * strategy also occupies only one worker thread. Thread-safe.
 *
 * <p>TLA+: {@code PlaceActor}.
 */
public final class PlaceRequests {
  private static final int BATCH = 500;

  private static final Set<Refusal> TRANSIENT =
      EnumSet.of(Refusal.NOT_VACANT, Refusal.TARGET_NOT_ACTIVE, Refusal.CONFLICT, Refusal.STORE_UNAVAILABLE);

  private final MemberContext member;
  private final PlacementContext context;
  private final Supplier<ProcessState> process;
  private final Placer placer;
  private final Owner owner;
  private final OwnershipTable table;
  private final RetryBudget.Share retries;

  @UnderOwner
  private final Queue<Request> waiting = new ArrayDeque<>();
  @UnderOwner
  private boolean isBusy;

  public PlaceRequests(
      MemberContext member, Supplier<ProcessState> process, PlacementContext context, OwnershipTable table) {
    this.member = member;
    this.context = context;
    this.process = process;
    this.owner = member.owner;
    this.table = table;
    this.retries = member.retries.newShare("the keys of actors that are to be placed");
    this.placer = new Placer(member, context, process);
  }

  /** A pending placement, used by one thread at a time. */
  private final class Request {
    final ActorId actor;
    final Reply<Placement> answer;
    int tries;
    /** Whether a throttled store has granted a read version for the next attempt. */
    boolean isAdmitted;
    /** Whether an earlier deactivation was still being retried when this attempt began. It would undo the placement. */
    boolean followsDeactivation;
    final RetryBudget.Share.Retry retry;
    /** The actor's placement before the latest attempt; null if it is damaged. */
    @Nullable
    PlacementRecord found;
    @Nullable
    DamagedValueException damage;
    /** The placement that may have been written, if a commit had an unknown outcome; otherwise null. */
    @Nullable
    PlacementRecord ifApplied;
    /** The node loads read for the latest placement attempt; null unless the chosen node had an actor limit. */
    @Nullable
    Map<NodeId, NodeLoad> contested;

    Request(ActorId actor, Reply<Placement> answer) {
      this.actor = actor;
      this.answer = answer;
      this.retry = retries.newRetry(actor);
    }

    /**
     * Returns the placement that was found. An earlier attempt with an unknown outcome counts as successful once the
     * store has reached that attempt's epoch, even if the actor has no host now.
     */
    Optional<Placement> placement() {
      PlacementRecord now = Objects.requireNonNull(found);
      return ifApplied == null || now.epoch() < ifApplied.epoch() ? now.placement()
          : now.placement().or(ifApplied::placement);
    }

    void refuse(Refusal reason) {
      fail(new ActorRefusedException(actor, reason));
    }

    void fail(Throwable failure) {
      answer.fail(unlessUnknown(failure));
    }

    void refuseWithBatch(Refusal reason) {
      failWithBatch(new ActorRefusedException(actor, reason));
    }

    void failWithBatch(Throwable failure) {
      answer.failWithBatch(unlessUnknown(failure));
    }

    private Throwable unlessUnknown(Throwable failure) {
      return ifApplied == null ? failure
          : new OutcomeUnknownException("it is not known whether actor " + actor + " was placed");
    }
  }

  public void place(ActorId actor, Reply<Placement> answer) {
    owner.change(() -> add(new Request(actor, answer)));
  }

  /** Places an actor that the member requests again and again. If that keeps failing, each request is a retry. */
  public void placeRequired(ActorId actor, Reply<Placement> answer) {
    Request request = new Request(actor, answer);
    owner.change(() -> {
      if (retries.isRationed(actor)) {
        schedule(request, Refusal.STORE_UNAVAILABLE);
      } else {
        add(request);
      }
    });
  }

  @UnderOwner
  private void add(Request request) {
    waiting.add(request);
    begin();
  }

  /** Returns a health issue if the strategy has been running for longer than a lease duration. */
  public Optional<Complaint> complaint() {
    return placer.complaint();
  }

  @UnderOwner
  private void begin() {
    if (!waiting.isEmpty() && !isBusy) {
      isBusy = true;
      owner.later(() -> member.dispatcher.workers.add(this::placeBatch));
    }
  }

  private void placeBatch() {
    List<Request> batch = owner.decide(this::next);
    CompletableFuture<Void> placed = CompletableFuture.completedFuture(null);
    try {
      if (process.get().isRunning()) {
        placed = commit(batch, placer.choose(placer.read(view -> unhosted(batch, view))));
      } else {
        batch.forEach(request -> request.refuseWithBatch(Refusal.NOT_IN_THIS_STATE));
      }
    } catch (StoreUnavailableException e) {
      batch.forEach(this::retryAfterOutage);
    } catch (Throwable e) {
      batch.forEach(request -> request.failWithBatch(e));
    }
    placed.whenComplete((done, failure) -> owner.change(() -> {
      isBusy = false;
      begin();
    }));
  }

  /** Takes the next batch of requests, skipping cancelled ones. */
  @UnderOwner
  private List<Request> next() {
    List<Request> batch = Stream.generate(waiting::poll).takeWhile(Objects::nonNull)
        .filter(request -> request.answer.isAwaited()).limit(BATCH).toList();
    for (Request request : batch) {
      request.followsDeactivation = isDeactivating(table.entry(request.actor));
    }
    return batch;
  }

  private static boolean isDeactivating(Entry entry) {
    return entry.claim() != Entry.Claim.FREE
        && (entry.intent() == Entry.Intent.RELEASE || entry.ending() == Entry.Ending.VACATE);
  }

  private PlacementBatch unhosted(List<Request> batch, PlacementView view) {
    Map<ActorId, PlacementRecord> found = view.placements(batch.stream().map(request -> request.actor).toList());
    for (Request request : batch) {
      request.found = found.get(request.actor);
      request.damage = request.found == null ? view.damageOf(request.actor).orElseThrow() : null;
    }
    ActorHost nowhere = new ActorHost(member.self, ActorHost.RELEASED);
    return view.stopped(found.entrySet().stream().filter(entry -> entry.getValue().isVacant())
        .map(entry -> new MigrationCandidate(entry.getKey(), nowhere)).toList());
  }

  private CompletableFuture<Void> commit(List<Request> batch, PlacementPlan plan) {
    Map<ActorId, NodeId> targets = plan.moves();
    Map<NodeId, NodeLoad> loads = plan.batch().loads();
    Map<ActorId, List<Request>> writing = new LinkedHashMap<>();
    // A batch is one transaction, so one read version admits all of it.
    Store store =
        batch.stream().anyMatch(request -> request.isAdmitted) ? member.node.store() : new NewWorkStore(member);
    for (Request request : batch) {
      request.isAdmitted = false;
      NodeId target = targets.get(request.actor);
      if (request.contested != null && !request.contested.equals(loads)) {
        // Reset the attempt count: the request failed only because other placements competed for the node's capacity.
        request.tries = 0;
        answered(request);
      }
      request.contested = target != null && plan.limits().covers(target) ? loads : null;
      if (request.followsDeactivation) {
        retry(request, Refusal.CONFLICT);
      } else if (request.damage != null) {
        request.failWithBatch(request.damage);
      } else if (plan.failure(request.actor).isPresent()) {
        answered(request);
        request.failWithBatch(plan.failure(request.actor).orElseThrow());
      } else if (target == null || request.placement().isPresent()) {
        answerWithoutStep(request, request.placement());
      } else {
        request.ifApplied = null;
        writing.computeIfAbsent(request.actor, _ -> new ArrayList<>()).add(request);
      }
    }
    return placer.commitEach(store, plan, List.copyOf(writing.keySet()), (actor, result) -> writing
        .getOrDefault(actor, List.of()).forEach(request -> conclude(request, store, result)));
  }

  private void answerWithoutStep(Request request, Optional<Placement> placed) {
    answered(request);
    request.ifApplied = null;
    placed.ifPresentOrElse(request.answer::succeed, () -> request.refuse(Refusal.TARGET_NOT_ACTIVE));
  }

  private void conclude(Request request, Store store, StepGroup.Result result) {
    if (result.thrown() != null) {
      owner.change(() -> retries.failed(request.actor, false));
      request.fail(result.thrown());
    } else if (result.outcome() instanceof ActorOutcome.Performed performed) {
      answered(request);
      request.answer.succeed(performed.placement(request.actor));
    } else if (result.outcome() instanceof ActorOutcome.OutcomeUnknown unknown) {
      request.ifApplied = unknown.ifApplied().get(request.actor);
      retry(request, Refusal.CONFLICT);
    } else if (NewWorkStore.heldBack(store, result.outcome())) {
      owner.change(() -> awaitAdmission(request));
    } else {
      retry(request, ((ActorOutcome.Refused) result.outcome()).reason());
    }
  }

  /** An admitted request is planned again, because the loads may have changed while it waited. */
  @UnderOwner
  private void awaitAdmission(Request request) {
    member.admission.await(request.answer::isAwaited, outcome -> {
      switch (outcome) {
        case ADMITTED -> {
          request.isAdmitted = true;
          add(request);
        }
        case ABANDONED -> owner.later(() -> retryAfterOutage(request));
        case EXPIRED -> request.refuseWithBatch(Refusal.STORE_UNAVAILABLE);
      }
    });
  }

  private void answered(Request request) {
    owner.change(() -> retries.succeeded(request.actor));
  }

  private void retry(Request request, Refusal why) {
    if (!TRANSIENT.contains(why) || !scheduleAttempt(request, why)) {
      request.refuse(why);
    }
  }

  private void retryAfterOutage(Request request) {
    if (!scheduleAttempt(request, Refusal.STORE_UNAVAILABLE)) {
      request.refuseWithBatch(Refusal.STORE_UNAVAILABLE);
    }
  }

  /** Records a failed attempt, and schedules the next. Returns false if the request has no attempt left. */
  private boolean scheduleAttempt(Request request, Refusal why) {
    boolean triesAgain = context.triesAgain.test(++request.tries);
    owner.change(() -> {
      retries.failed(request.actor, why == Refusal.STORE_UNAVAILABLE);
      if (triesAgain) {
        schedule(request, why);
      }
    });
    return triesAgain;
  }

  /** @param why the refusal if the request waits too long for its turn */
  @UnderOwner
  private void schedule(Request request, Refusal why) {
    request.retry.schedule(() -> add(request), () -> {
      request.retry.cancel();
      request.refuseWithBatch(why);
    });
  }
}
