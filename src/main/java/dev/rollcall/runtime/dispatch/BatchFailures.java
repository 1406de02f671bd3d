package dev.rollcall.runtime.dispatch;

import dev.rollcall.Complaint;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.UnderOwner;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Delivers failures that one cause, such as an outage, gives many requests at once. Their stages run in turn on one
 * thread, so that they cannot occupy all {@link RequestThreads} while they wait for further requests.
 *
 * <p>A stage may also wait for a failure in this queue, in a way that the member cannot see. So a slow stage is
 * overtaken by the failures of requests that were made after it began, as long as that leaves a request thread free.
 * The application's executor has no extra thread to fall back on, and may have other work. There, only one thread
 * overtakes, and only for the requests that stages have made. Thread-safe.
 */
final class BatchFailures {
  /** The generation of a failure that may overtake any slow stage. */
  static final long NEWEST = Long.MAX_VALUE;

  /** The generation of a failure that never overtakes. */
  private static final long OLDEST = 0;
  private static final Duration SLOW = Duration.ofMillis(50);

  private final MemberBasics member;
  private final Owner owner;
  private final RequestThreads threads;
  /** Each stage begins a new generation. */
  private final AtomicLong generation = new AtomicLong(OLDEST);
  /** The failures, by the generation in which their requests were made. */
  @UnderOwner
  private final NavigableMap<Long, Queue<Failure>> queued = new TreeMap<>();
  /** The generations that the running stages began. */
  @UnderOwner
  private final NavigableSet<Long> running = new TreeSet<>();
  /** Due when the latest stage began a poll interval ago. */
  @UnderOwner
  private final Deadline stall;
  /** Whether a thread is running the stages in turn. */
  @UnderOwner
  private boolean isBusy;
  @UnderOwner
  private int overtakers;
  @UnderOwner
  private boolean isWatching;

  /**
   * @param delivery must do nothing when it runs again
   * @param isPending false once the request was cancelled, or the failure was delivered in another way
   */
  record Failure(Runnable delivery, BooleanSupplier isPending) {}

  private record Stage(long generation, Runnable delivery) {}

  BatchFailures(MemberBasics member, Owner owner, RequestThreads threads) {
    this.member = member;
    this.owner = owner;
    this.threads = threads;
    this.stall = member.clock.deadline();
  }

  /** Returns the generation of a request that the calling thread makes now. */
  long generation() {
    return threads.areOwn() || threads.isInStage() ? generation.get() : OLDEST;
  }

  void add(long generationOfRequest, Failure failure) {
    owner.change(() -> {
      queued.computeIfAbsent(generationOfRequest, _ -> new ArrayDeque<>()).add(failure);
      watch();
    });
    threads.deliver(() -> runAll(owner.decide(() -> isBusy ? Optional.empty() : nextInTurn()), this::nextInTurn));
  }

  private void runAll(Optional<Stage> first, @UnderOwner Supplier<Optional<Stage>> following) {
    for (Optional<Stage> next = first; next.isPresent();) {
      Stage stage = next.get();
      threads.runDelivery(stage.delivery);
      next = owner.decide(() -> {
        running.remove(stage.generation);
        return following.get();
      });
    }
  }

  @UnderOwner
  private Optional<Stage> nextInTurn() {
    isBusy = !queued.isEmpty();
    return isBusy ? Optional.of(begin(queued.firstEntry())) : Optional.empty();
  }

  @UnderOwner
  private Optional<Stage> nextToOvertake() {
    if (!mayBeAwaited()) {
      overtakers--;
      return Optional.empty();
    }
    return Optional.of(begin(queued.ceilingEntry(running.first())));
  }

  @UnderOwner
  private Stage begin(Map.Entry<Long, Queue<Failure>> ofGeneration) {
    Stage stage = new Stage(generation.incrementAndGet(), ofGeneration.getValue().remove().delivery);
    if (ofGeneration.getValue().isEmpty()) {
      queued.remove(ofGeneration.getKey());
    }
    running.add(stage.generation);
    stall.in(member.settings.pollInterval());
    watch();
    return stage;
  }

  /** Returns whether a running stage may be waiting for a queued failure. */
  @UnderOwner
  private boolean mayBeAwaited() {
    return !running.isEmpty() && queued.ceilingKey(running.first()) != null;
  }

  /** Checks periodically for a slow stage, while a failure could overtake it. */
  @UnderOwner
  private void watch() {
    if (isWatching || !mayBeAwaited()) {
      return;
    }
    isWatching = true;
    long before = generation.get();
    owner.after(SLOW, () -> {
      if (generation.get() == before && mayBeAwaited() && (threads.areOwn() || overtakers == 0)) {
        owner.later(() -> threads.executor().add(this::overtake));
      } else {
        watchAgain();
      }
    });
  }

  @UnderOwner
  private void watchAgain() {
    isWatching = false;
    watch();
  }

  private void overtake() {
    if (threads.hasAnotherFreeThread()) {
      threads.runStages(() -> runAll(owner.decide(this::firstToOvertake), this::nextToOvertake));
    } else {
      threads.deliverUrgentOnExtraThread();
      owner.change(this::watchAgain);
    }
  }

  @UnderOwner
  private Optional<Stage> firstToOvertake() {
    overtakers++;
    Optional<Stage> first = nextToOvertake();
    watchAgain();
    return first;
  }

  /** Returns a health issue if failures are queued behind stages that have been blocked for a poll interval. */
  Optional<Complaint> complaint() {
    if (!owner.read(() -> isBusy && stall.isDue() && hasPendingFailure())) {
      return Optional.empty();
    }
    return Optional.of(new Complaint(Complaint.Code.EXECUTOR_STALLED, "a stage of a failed placement has run for "
        + "more than " + member.settings.pollInterval().toMillis() + " ms, and other failures wait for it"));
  }

  @UnderOwner
  private boolean hasPendingFailure() {
    return queued.values().stream().flatMap(Queue::stream).anyMatch(failure -> failure.isPending.getAsBoolean());
  }
}
