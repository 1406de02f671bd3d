package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.Complaint;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.Placement;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.PlaceActor;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.StepGroup;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.runtime.actors.ActorContext.Choice;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.UnderOwner;
import dev.rollcall.store.Backoff;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Places actors on the nodes chosen by the application's strategy. While one batch runs, new requests accumulate into
 * the next batch. So each call of the strategy covers many actors and sees earlier placements. A slow strategy also
 * occupies only one worker thread. Thread-safe.
 *
 * <p>TLA+: {@code PlaceActor}.
 */
final class PlaceRequests {
  private static final int MAX_ATTEMPTS = 10;
  private static final int BATCH = 500;

  private static final CompletableFuture<?> AT_ONCE = CompletableFuture.completedFuture(null);

  private static final Set<Refusal> TRANSIENT =
      EnumSet.of(Refusal.TARGET_NOT_ACTIVE, Refusal.CONFLICT, Refusal.STORE_UNAVAILABLE);

  private final MemberContext member;
  private final ActorContext context;
  private final Supplier<ProcessState> process;
  private final PlacementCall placement;
  private final Owner owner;

  @UnderOwner
  private final Queue<Request> waiting = new ArrayDeque<>();
  @UnderOwner
  private boolean isBusy;

  PlaceRequests(MemberContext member, Supplier<ProcessState> process, ActorContext context) {
    this.member = member;
    this.context = context;
    this.process = process;
    this.owner = context.dispatcher.owner;
    this.placement = new PlacementCall(member, context);
  }

  /** A pending placement, used by one thread at a time. */
  private final class Request {
    final ActorId actor;
    final CompletableFuture<Placement> answer;
    int tries;
    final Backoff backoff = member.clock.backoff();
    /** The placement that may have been written, if a commit had an unknown outcome; otherwise null. */
    @Nullable
    PlacementRecord ifApplied;
    /** The node loads read for the latest placement attempt; null unless the chosen node had an actor limit. */
    @Nullable
    Map<NodeId, NodeLoad> contested;

    Request(ActorId actor, CompletableFuture<Placement> answer) {
      this.actor = actor;
      this.answer = answer;
    }

    void refuse(Refusal reason) {
      fail(new ActorRefusedException(actor, reason));
    }

    void fail(Throwable failure) {
      answer.completeExceptionally(ifApplied == null ? failure
          : new OutcomeUnknownException("it is not known whether actor " + actor + " was placed"));
    }
  }

  /** @param answer receives the result on an arbitrary thread; it is completed even if the member is closed first */
  void place(ActorId actor, CompletableFuture<Placement> answer) {
    owner.change(() -> add(new Request(actor, answer)));
  }

  @UnderOwner
  private void add(Request request) {
    waiting.add(request);
    begin();
  }

  /** Returns a health issue if the strategy has been running for longer than a lease duration. */
  Optional<Complaint> complaint() {
    return placement.complaint();
  }

  @UnderOwner
  private void begin() {
    if (!waiting.isEmpty() && !isBusy) {
      isBusy = true;
      owner.later(() -> context.dispatcher.workers.add(this::placeBatch));
    }
  }

  private void placeBatch() {
    List<Request> batch = owner.decide(this::next);
    CompletableFuture<?>[] placed = {};
    try {
      placed = place(batch);
    } catch (StoreUnavailableException e) {
      batch.forEach(request -> retry(request, Refusal.STORE_UNAVAILABLE));
    } catch (CompletionException e) {
      batch.forEach(request -> request.fail(Objects.requireNonNullElse(e.getCause(), e)));
    } catch (Throwable e) {
      batch.forEach(request -> request.fail(e));
    }
    CompletableFuture.allOf(placed).whenComplete((done, failure) -> owner.change(() -> {
      isBusy = false;
      begin();
    }));
  }

  /** Takes the next batch of requests, skipping cancelled ones. */
  @UnderOwner
  private List<Request> next() {
    List<Request> batch = new ArrayList<>();
    Request next = waiting.poll();
    while (next != null) {
      if (!next.answer.isDone()) {
        batch.add(next);
      }
      next = batch.size() < BATCH ? waiting.poll() : null;
    }
    return batch;
  }

  /** Chooses a node for each request, and then writes the placements on worker threads. */
  private CompletableFuture<?>[] place(List<Request> batch) {
    if (!process.get().isRunning()) {
      batch.forEach(request -> request.refuse(Refusal.NOT_IN_THIS_STATE));
      return new CompletableFuture<?>[0];
    }
    TreeSet<ActorId> actors = new TreeSet<>();
    batch.forEach(request -> actors.add(request.actor));
    PlacementBatch read = PlacementBatch.read(member.node, process.get(), actors, member.damage::found);
    Choice choice = read.loads().isEmpty() ? Choice.NOTHING : placement.choose(read.candidates(), read.loads());
    Map<ActorId, NodeId> targets = read.targets(choice.nodes());
    PlaceActor action = choice.limits().on(context.actions.action(PlaceActor.class));
    Map<Request, StepGroup.Step> steps = new LinkedHashMap<>();
    for (Request request : batch) {
      NodeId target = targets.get(request.actor);
      if (request.contested != null && !request.contested.equals(read.loads())) {
        // Reset the attempt count: the request failed only because other placements competed for the node's capacity.
        request.tries = 0;
      }
      request.contested = target != null && choice.limits().covers(target) ? read.loads() : null;
      PlacementRecord found = read.placements().get(request.actor);
      if (found == null || target == null || placement(found, request.ifApplied).isPresent()) {
        onWorker(request, () -> answerWithoutStep(request, found));
      } else {
        request.ifApplied = null;
        steps.put(request, new StepGroup.Step(action, Map.of(request.actor, target), 0));
      }
    }
    return write(steps);
  }

  private CompletableFuture<?>[] write(Map<Request, StepGroup.Step> steps) {
    List<Request> requests = List.copyOf(steps.keySet());
    int capacity = StepGroup.capacity(member.node);
    return write(steps, IntStream.iterate(0, from -> from < requests.size(), from -> from + capacity)
        .mapToObj(from -> requests.subList(from, Math.min(requests.size(), from + capacity))).toList());
  }

  private CompletableFuture<?>[] write(Map<Request, StepGroup.Step> steps, List<List<Request>> groups) {
    // If a node has an actor limit, concurrent placements on that node conflict, so run them in sequence.
    Map<Object, CompletableFuture<?>> latest = new HashMap<>();
    for (List<Request> group : groups) {
      List<StepGroup.Step> ofGroup = group.stream().map(steps::get).toList();
      Request first = group.get(0);
      Object chain = first.contested == null ? first : List.copyOf(ofGroup.get(0).targets().values());
      latest.put(chain, latest.getOrDefault(chain, AT_ONCE).thenComposeAsync(any -> {
        Optional<List<StepGroup.Result>> performed = StepGroup.perform(member.node, process.get(), ofGroup);
        if (performed.isEmpty()) {
          return CompletableFuture.allOf(write(steps, StepGroup.halves(group)));
        }
        Iterator<StepGroup.Result> results = performed.get().iterator();
        for (Request request : group) {
          StepGroup.Result result = results.next();
          onWorker(request, () -> conclude(request, result));
        }
        return CompletableFuture.allOf();
      }, context.dispatcher.workers::add));
    }
    return latest.values().toArray(CompletableFuture<?>[]::new);
  }

  /** Completes each request in its own task, because the dependent stages of its future may block. */
  private void onWorker(Request request, Runnable answer) {
    context.dispatcher.workers.add(() -> {
      try {
        answer.run();
      } catch (Throwable e) {
        request.fail(e);
      }
    });
  }

  /** @param found the actor's placement; null if it is damaged */
  private void answerWithoutStep(Request request, @Nullable PlacementRecord found) {
    Optional<Placement> placed =
        found == null ? context.directory.locate(request.actor) : placement(found, request.ifApplied);
    request.ifApplied = null;
    placed.ifPresentOrElse(request.answer::complete, () -> request.refuse(Refusal.TARGET_NOT_ACTIVE));
  }

  private void conclude(Request request, StepGroup.Result result) {
    if (result.thrown() != null) {
      request.fail(result.thrown());
    } else if (result.outcome() instanceof ActorOutcome.Performed performed) {
      request.answer.complete(performed.placement(request.actor));
    } else if (result.outcome() instanceof ActorOutcome.OutcomeUnknown unknown) {
      request.ifApplied = unknown.ifApplied().get(request.actor);
      retry(request, Refusal.CONFLICT);
    } else {
      retry(request, ((ActorOutcome.Refused) result.outcome()).reason());
    }
  }

  /**
   * Returns the actor's placement. An earlier attempt with an unknown outcome counts as successful once the store has
   * reached that attempt's epoch, even if the actor has no host now.
   */
  private static Optional<Placement> placement(PlacementRecord found, @Nullable PlacementRecord ifApplied) {
    return ifApplied == null || found.epoch() < ifApplied.epoch() ? found.placement()
        : found.placement().or(ifApplied::placement);
  }

  /** Retries at once if another member has placed the actor, and with backoff after a transient refusal. */
  private void retry(Request request, Refusal why) {
    request.tries++;
    if (why == Refusal.NOT_VACANT && request.tries < MAX_ATTEMPTS) {
      owner.change(() -> add(request));
    } else if (TRANSIENT.contains(why) && context.triesAgain.test(request.tries)) {
      Duration pause = request.backoff.next();
      owner.change(() -> owner.after(pause, () -> add(request)));
    } else {
      request.refuse(why);
    }
  }
}
