package dev.rollcall.runtime.placement;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.DamagedValueException;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.DueActors;
import dev.rollcall.migration.MigrateActors;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.migration.PlacementBatch;
import dev.rollcall.migration.PlacementPlan;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.runtime.actors.WaitingActors;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.core.StepRunner;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.StoreUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Moves an actor if its host is gone or could not start it. Runs only on the primary, one batch at a time. Other tasks
 * can run between batches and during calls of the placement strategy. TLA+: {@code MigrateActors}.
 */
public final class MigrationTask extends MemberTask {
  /** Up to this cluster size, the task reads all node records within the failure detector's transaction. */
  private static final int MAX_NODES_IN_SHARED_POLL = 100;

  private final Placer placer;
  private final WaitingActors waiting;
  private final RestartDelay restartDelay;
  private MigrationQueue queue;
  private ScanPace pace;
  private long term;
  /** The number of cluster members when this task last ran. */
  private int members;
  /** Whether the latest poll found nothing to do. */
  private boolean isIdle;
  private BatchResult latest = new BatchResult.None();
  private Optional<Complaint> noHost = Optional.empty();

  /** How a batch ended. */
  private sealed interface BatchResult {
    /** There was nothing to move. */
    record None() implements BatchResult {}

    record Performed() implements BatchResult {}

    record Refused(Refusal reason) implements BatchResult {}
  }

  /** @param failureHere returns why an actor last failed on this member */
  public MigrationTask(
      MemberContext member, PlacementContext context, Function<ActorId, Optional<String>> failureHere) {
    super(member, "the actors that need a new host");
    this.placer = new Placer(member, context, member::process);
    this.waiting = new WaitingActors(member, "moved");
    this.restartDelay =
        new RestartDelay(member, actors -> context.directory.locate(actors, member.damage::found), failureHere);
    this.queue = newQueue();
    this.pace = new ScanPace(settings.pollInterval());
  }

  private MigrationQueue newQueue() {
    return new MigrationQueue(member.node, MigrationQueue.BATCH, member.damage::found);
  }

  /** Returns whether the latest batch failed because the store did not answer. */
  public boolean hasTimedOut() {
    return latest instanceof BatchResult.Refused refused && refused.reason() == Refusal.STORE_UNAVAILABLE;
  }

  /** A batch takes two runs if the strategy does not answer at once. */
  @Override
  protected boolean hasCompletedAttempt() {
    return !hasTimedOut();
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    placer.complaint().ifPresent(found::add);
    waiting.complaint().ifPresent(found::add);
    restartDelay.complaint().ifPresent(found::add);
    noHost.ifPresent(found::add);
  }

  @Override
  protected Optional<SharedPoll> sharedPoll() {
    Keys keys = member.node.keys();
    return !isIdle || !isDueSoon() || members > MAX_NODES_IN_SHARED_POLL ? Optional.empty()
        : Optional.of(new SharedPoll(reads -> Stream.of(keys.actors().hosts(), keys.nodes()).forEach(reads::range),
            snapshot -> {
              if (queue.isIdle(member.process(), snapshot)) {
                restartDelay.scanCompleted();
                deadline.in(settings.pollInterval());
              } else {
                isIdle = false;
                deadline.now();
              }
            }));
  }

  @Override
  protected long run() {
    if (!member.process().believesPrimary() || !member.hasLease()) {
      term = 0;
      latest = new BatchResult.None();
      noHost = Optional.empty();
      placer.reset();
      waiting.forget();
      restartDelay.forget();
      isIdle = false;
      return Deadline.NEVER;
    }
    if (member.process().primaryTerm() != term) {
      term = member.process().primaryTerm();
      queue = newQueue();
      pace = new ScanPace(settings.pollInterval());
      placer.cancel();
      deadline.now();
    }
    int now = member.process().view().size();
    if (now < members) {
      // A node has left the view, so its actors may need a new host now.
      deadline.now();
    }
    members = now;
    if (placer.isReady() && !placer.deliver() && deadline.isDue()) {
      beginBatch();
      placer.deliver();
    }
    return Math.max(placer.left(), deadline.left());
  }

  private void beginBatch() {
    try {
      DueActors due = queue.read(member.process(), !isIdle || members <= MAX_NODES_IN_SHARED_POLL);
      PlacementBatch all = due.batch();
      isIdle = due.isNone();
      noHost = all.candidates().isEmpty() || !all.loads().isEmpty() ? Optional.empty()
          : Optional.of(new Complaint(Code.NO_HOST, "actors wait (" + due.count() + "), and no node accepts actors"));
      if (isIdle) {
        waiting.forget();
        placer.reset();
      }
      placer.begin(new PlacementBatch(restartDelay.ready(all), all.loads()), plan -> move(due, plan));
    } catch (StoreUnavailableException e) {
      batchEnded(0, "unknown", new BatchResult.Refused(Refusal.STORE_UNAVAILABLE));
    }
  }

  private void move(DueActors due, PlacementPlan plan) {
    try {
      committed(due, plan, placer.commit(plan, MigrateActors.class));
    } catch (StoreUnavailableException e) {
      committed(due, plan, new ActorOutcome.Refused(Refusal.STORE_UNAVAILABLE));
    } catch (DamagedValueException e) {
      queue.foundDamage();
      waits(due, plan.batch().actors(), actor -> String.valueOf(e.getMessage()), due.count());
      throw e;
    }
  }

  private void committed(DueActors due, PlacementPlan plan, ActorOutcome outcome) {
    queue.committed(due, outcome);
    Map<ActorId, PlacementRecord> moved =
        outcome instanceof ActorOutcome.Performed performed ? performed.placements() : Map.of();
    moved.forEach((actor, to) -> restartDelay.moved(actor, to.epoch()));
    List<ActorId> tried = plan.batch().actors();
    long left = due.count() - moved.size();
    waits(due, tried.stream().filter(actor -> !moved.containsKey(actor)).toList(),
        actor -> plan.whyNotMoved(actor, outcome), left);
    if (due.isLast()) {
      restartDelay.scanCompleted();
      placer.passEnded();
    }
    if (!(outcome instanceof ActorOutcome.Performed)) {
      Refusal why = outcome instanceof ActorOutcome.Refused refused ? refused.reason() : Refusal.CONFLICT;
      batchEnded(0, left, new BatchResult.Refused(why));
      return;
    }
    if (tried.isEmpty() && due.damaged().isEmpty()) {
      latest = new BatchResult.None();
    } else {
      batchEnded(moved.size(), left, new BatchResult.Performed());
    }
    deadline.in(pace.after(due, plan, moved.size()));
  }

  private void waits(DueActors due, List<ActorId> actors, Function<ActorId, String> why, long left) {
    actors.forEach(actor -> waiting.waits(actor, why.apply(actor)));
    due.damaged().forEach((candidate, problem) -> waiting.waits(candidate.actor(), problem));
    waiting.polled(due.isLast(), left);
  }

  /** Records and logs the result of a batch. If a retry moves no actors for an unchanged reason, nothing is logged. */
  private void batchEnded(long moved, Object left, BatchResult result) {
    if (moved > 0 || !result.equals(latest)) {
      String label = result instanceof BatchResult.Refused refused ? StepRunner.result(refused.reason()) : "performed";
      log.info("migration {} moved={} left={} result={}", member.logId(), moved, left, label);
    }
    latest = result;
    if (hasTimedOut()) {
      readFailed();
    }
  }
}
