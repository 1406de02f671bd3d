package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.DamagedValueException;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.Arrivals;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.runtime.ownership.Table;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.StoreUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the actors that were moved to this process. A watch reports them; the task also polls from time to time, in
 * case the watch is lost. It gives them to the ownership machine, one batch at a time. TLA+: {@code Arrive}.
 */
final class ActivationTask extends MemberTask {
  /** How many arrivals are read at once. */
  static final int BATCH = 100;

  private final ActorPolicy actors;
  private final Arrivals arrivals;
  private final WatchSignal signal;
  private final AtomicInteger underWay = new AtomicInteger();
  private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
  private final WaitingActors waiting;
  /**
   * The last arrival that was tried, so that actors that fail do not delay the ones after them. Null to start with the
   * first arrival.
   */
  private @Nullable ActorId after;
  /** Whether no actor waits, and the next poll is only for the case that the watch was lost. */
  private boolean isRefresh;
  private long incarnation;

  /** An actor that was not activated, and whether the reason is damage: then an early retry is useless. */
  private record Failure(ActorId actor, String why, boolean damaged) {}

  ActivationTask(MemberContext member, ActorPolicy actors) {
    super(member);
    this.actors = actors;
    this.arrivals = new Arrivals(member.node, member.damage::found);
    this.waiting = new WaitingActors(member, "activated at " + member.self);
    this.signal = new WatchSignal(member);
  }

  @Override
  long run() {
    if (member.process().incarnation() != incarnation) {
      become(member.process().incarnation());
    }
    if (!member.isActive()) {
      waiting.forget();
      signal.forgetFailure();
      return Deadline.NEVER;
    }
    if (signal.set(deadline)) {
      isRefresh = false;
    }
    if (underWay.get() > 0) {
      return Deadline.NEVER;
    }
    List<Failure> failed = takeFailures();
    if (failed.stream().anyMatch(f -> !f.damaged)) {
      isRefresh = false;
      deadline.in(backoff.next());
    } else if (!failed.isEmpty()) {
      deadline.in(settings.pollInterval());
    }
    if (deadline.isDue()) {
      poll();
    }
    return deadline.left();
  }

  @Override
  Stream<Complaint> complaints() {
    return Stream.of(signal.complaint(), waiting.complaint()).flatMap(Optional::stream);
  }

  private List<Failure> takeFailures() {
    if (failures.isEmpty()) {
      return List.of();
    }
    List<Failure> failed = new ArrayList<>();
    for (Failure failure = failures.poll(); failure != null; failure = failures.poll()) {
      failed.add(failure);
      waiting.waits(failure.actor, failure.why);
    }
    waiting.polled(after == null, failed.size());
    return failed;
  }

  void close() {
    arrivals.close();
  }

  private void become(long next) {
    arrivals.close();
    deadline.off();
    after = null;
    incarnation = next;
  }

  @Override
  Runnable readAlong(ClockReading began, ReadView snapshot) {
    if (!isRefresh || !isDueSoon()) {
      return NOTHING_READ;
    }
    return arrivals.isEmpty(incarnation, snapshot)
        ? () -> deadline.in(clock.refresh(settings.refreshInterval())) : deadline::now;
  }

  private void poll() {
    Arrivals.Seen seen = arrivals.poll(incarnation, after, BATCH);
    if (after != null && seen.actors().isEmpty()) {
      // The pass is over. No watch reports what has arrived meanwhile before its last actor.
      waiting.polled(true, 0);
      seen = arrivals.poll(incarnation, null, BATCH);
    }
    after = seen.actors().size() == BATCH ? seen.actors().get(BATCH - 1) : null;
    signal.polled(!seen.actors().isEmpty(), seen.mayBeMore());
    deadline.in(clock.refresh(settings.refreshInterval()));
    isRefresh = seen.actors().isEmpty();
    if (isRefresh) {
      backoff.reset();
      waiting.forget();
    }
    long host = incarnation;
    underWay.set(seen.actors().size());
    seen.actors().forEach(actor -> actors.arrive(actor, result -> {
      try {
        result.ifPresentOrElse(tried -> concluded(actor, host, tried),
            () -> failures.add(new Failure(actor, "an earlier activation has not ended", false)));
      } finally {
        done();
      }
    }));
  }

  /** Called by the thread that made the try. */
  private void concluded(ActorId actor, long host, Table.Result result) {
    Throwable thrown = result.thrown();
    try {
      if (result.outcome().equals(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE))) {
        Arrivals.requirePlacedHere(member.node, host, actor);
      }
    } catch (DamagedValueException e) {
      member.damage.found(e);
      thrown = e;
    } catch (StoreUnavailableException e) {
      thrown = e;
    }
    if (thrown instanceof DamagedValueException) {
      failures.add(new Failure(actor, String.valueOf(thrown.getMessage()), true));
    } else if (!(result.outcome() instanceof ActorOutcome.Performed)) {
      failures.add(new Failure(actor, String.valueOf(thrown != null ? thrown : result.outcome()), false));
    }
  }

  private void done() {
    if (underWay.decrementAndGet() == 0) {
      signal.tell();
    }
  }
}
