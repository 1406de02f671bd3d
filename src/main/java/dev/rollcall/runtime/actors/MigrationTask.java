package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.migration.DueActors;
import dev.rollcall.migration.MigrateActors;
import dev.rollcall.migration.MigrationProgress;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.migration.MigrationResult;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.StoreUnavailableException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves an actor if its host is gone or could not start it. Runs only on the primary, one batch at a time. Other tasks
 * can run between batches and during calls of the placement strategy. TLA+: {@code MigrateActors}.
 */
public final class MigrationTask extends MemberTask {
  /** How many batches to read per poll interval while the scan finds only actors in restart backoff. */
  private static final int WAITING_BATCHES = 16;

  /** Up to this cluster size, the task reads all node records within the failure detector's transaction. */
  private static final int MAX_NODES_IN_SHARED_POLL = 100;

  private final ActorContext context;
  private final PlacementCall placement;
  private final WaitingActors waiting;
  private final RestartDelay restartDelay;
  private MigrationQueue queue;
  /** The batch for which the strategy is choosing nodes; null if there is none. */
  private @Nullable DueActors due;
  private long term;
  /** The number of cluster members when this task last ran. */
  private int members;
  /** Whether the latest poll found nothing to do. */
  private boolean isIdle;
  private String logged = "";
  private Optional<MigrationProgress> progress = Optional.empty();
  private Optional<Complaint> noHost = Optional.empty();

  public MigrationTask(MemberContext member, ActorContext context) {
    super(member);
    this.context = context;
    this.placement = new PlacementCall(member, context);
    this.waiting = new WaitingActors(member, "moved");
    this.restartDelay = new RestartDelay(member, actors -> context.directory.locate(actors, member.damage::found));
    this.queue = newQueue();
  }

  private MigrationQueue newQueue() {
    return new MigrationQueue(member.node, context.actions.action(MigrateActors.class), MigrationQueue.BATCH,
        member.damage::found);
  }

  /** Returns the result of the latest batch; empty if the member is not primary. */
  public Optional<MigrationProgress> progress() {
    return progress;
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    placement.complaint().ifPresent(found::add);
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
              if (queue.isIdle(snapshot)) {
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
      due = null;
      progress = Optional.empty();
      noHost = Optional.empty();
      placement.forgetFailure();
      waiting.forget();
      restartDelay.forget();
      isIdle = false;
      return Deadline.NEVER;
    }
    if (member.process().primaryTerm() != term) {
      term = member.process().primaryTerm();
      queue = newQueue();
      due = null;
      deadline.now();
    }
    int now = member.process().view().size();
    if (now < members) {
      // A node has left the view, so its actors may need a new host now.
      deadline.now();
    }
    members = now;
    if (deadline.isDue() && due == null && !placement.isUnderWay()) {
      plan();
    }
    if (due != null && !placement.isUnderWay()) {
      move(due);
    }
    return placement.isUnderWay() ? Deadline.NEVER : deadline.left();
  }

  private void plan() {
    try {
      DueActors read = queue.read(!isIdle || members <= MAX_NODES_IN_SHARED_POLL);
      isIdle = read.isNone();
      noHost = read.candidates().isEmpty() || !read.loads().isEmpty() ? Optional.empty()
          : Optional.of(new Complaint(Code.NO_HOST, "actors wait (" + read.count() + "), and no node accepts actors"));
      if (isIdle) {
        placement.forgetFailure();
        waiting.forget();
      }
      List<MigrationCandidate> ready = restartDelay.ready(read);
      if (!ready.isEmpty()) {
        due = read;
        placement.begin(ready, read.loads());
      } else {
        made(queue.move(member.process(), read, Map.of()), read.isLast());
      }
    } catch (StoreUnavailableException e) {
      made(new MigrationProgress(List.of(), OptionalLong.empty(), Optional.of(Refusal.STORE_UNAVAILABLE)), false);
    }
  }

  private void move(DueActors planned) {
    due = null;
    Optional<Map<ActorId, NodeId>> chosen = placement.answer();
    if (chosen.isEmpty()) {
      waits(planned, "the placement strategy has not chosen a node");
      deadline.in(settings.pollInterval());
      return;
    }
    try {
      made(queue.move(member.process(), planned, chosen.get(), placement.limits()), planned.isLast());
    } catch (DamagedValueException e) {
      waits(planned, String.valueOf(e.getMessage()));
      throw e;
    }
  }

  private void waits(DueActors due, String why) {
    due.candidates().stream().filter(candidate -> !restartDelay.waits(candidate))
        .forEach(candidate -> waiting.waits(candidate.actor(), why));
    waiting.polled(due.isLast(), due.count());
  }

  private void made(MigrationProgress all, boolean isLast) {
    List<MigrationResult> tried = all.results().stream()
        .filter(result -> result instanceof MigrationResult.Moved || !restartDelay.waits(result.candidate())).toList();
    MigrationProgress batch = new MigrationProgress(tried, all.left(), all.refusal());
    progress = Optional.of(batch);
    for (MigrationResult result : tried) {
      ActorId actor = result.candidate().actor();
      if (result instanceof MigrationResult.Moved moved) {
        restartDelay.moved(actor, moved.to().epoch());
      } else {
        waiting.waits(actor,
            result instanceof MigrationResult.Failed failed ? failed.reason() : "no node can accept it");
      }
    }
    waiting.polled(isLast, batch.left().orElse(0));
    if (isLast) {
      restartDelay.scanCompleted();
    }
    String result = batch.refusal().map(refusal -> refusal.name().toLowerCase(Locale.ROOT)).orElse("performed");
    logBatch(batch, result);
    if (batch.moved() > 0) {
      // Leave the task's deadline in the past, so that the next batch runs at once.
      backoff.reset();
    } else if (tried.isEmpty() && !isLast && batch.refusal().isEmpty()) {
      // All actors in this batch are in restart backoff, so the next batch probably is too.
      deadline.in(settings.pollInterval().dividedBy(WAITING_BATCHES));
    } else if (batch.refusal().isPresent()) {
      deadline.in(backoff.next());
    } else {
      deadline.in(settings.pollInterval());
    }
  }

  /** Logs the result of a migration batch. If a retry moves no actors for an unchanged reason, nothing is logged. */
  private void logBatch(MigrationProgress made, String result) {
    String now = made.results().isEmpty() && made.refusal().isEmpty() ? "" : result;
    if (made.moved() > 0 || !now.isEmpty() && !now.equals(logged)) {
      log.info("migration {} moved={} left={} result={}", member.logId(), made.moved(),
          made.left().isPresent() ? made.left().getAsLong() : "unknown", result);
    }
    logged = now;
  }
}
