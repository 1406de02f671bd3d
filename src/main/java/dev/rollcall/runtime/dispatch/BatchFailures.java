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

/**
 * Delivers failures that one cause, such as an outage, gives many requests at once. Their stages run one at a time, so
 * that they cannot occupy all {@link RequestThreads} while they wait for further requests.
 *
 * <p>A stage may also wait for a failure in this queue, in a way that the member cannot see. So a slow stage is
 * overtaken by the failures of requests that were made after it began, as long as that leaves a request thread free.
 * Thread-safe.
 */
final class BatchFailures {
  /** The generation of a failure that may overtake any slow stage. */
  static final long NEWEST = Long.MAX_VALUE;

  private static final Duration SLOW = Duration.ofMillis(50);

  private final MemberBasics member;
  private final Owner owner;
  private final RequestThreads threads;
  /** Each stage begins a new generation. */
  private final AtomicLong generation = new AtomicLong();
  /** The deliveries, by the generation in which their requests were made. */
  @UnderOwner
  private final NavigableMap<Long, Queue<Runnable>> queued = new TreeMap<>();
  /** The generations that the running stages began. */
  @UnderOwner
  private final NavigableSet<Long> running = new TreeSet<>();
  @UnderOwner
  private boolean isWatching;
  /** Set while a failure may overtake, but finds no thread. */
  @UnderOwner
  private final Deadline stall;

  private record Stage(long generation, Runnable delivery) {}

  BatchFailures(MemberBasics member, Owner owner, RequestThreads threads) {
    this.member = member;
    this.stall = member.clock.deadline();
    this.owner = owner;
    this.threads = threads;
  }

  /** Returns the generation of a request that is made now. */
  long generation() {
    return generation.get();
  }

  /** @param delivery must do nothing when it runs again */
  void add(long generationOfRequest, Runnable delivery) {
    owner.change(() -> {
      queued.computeIfAbsent(generationOfRequest, any -> new ArrayDeque<>()).add(delivery);
      watch();
    });
    threads.deliver(() -> runFrom(owner.decide(() -> running.isEmpty() ? beginNext() : Optional.empty())));
  }

  /** Runs the stage, and then further ones while any may begin. */
  private void runFrom(Optional<Stage> first) {
    for (Optional<Stage> next = first; next.isPresent();) {
      Stage stage = next.get();
      threads.runDelivery(stage.delivery);
      next = owner.decide(() -> {
        running.remove(stage.generation);
        return beginNext();
      });
    }
  }

  /** Takes the oldest failure that a running stage may be waiting for, or the oldest of all if none is running. */
  @UnderOwner
  private Optional<Stage> beginNext() {
    stall.off();
    Map.Entry<Long, Queue<Runnable>> oldest = queued.ceilingEntry(running.isEmpty() ? 0 : running.first());
    if (oldest == null) {
      return Optional.empty();
    }
    Stage stage = new Stage(generation.incrementAndGet(), oldest.getValue().remove());
    if (oldest.getValue().isEmpty()) {
      queued.remove(oldest.getKey());
    }
    running.add(stage.generation);
    watch();
    return Optional.of(stage);
  }

  @UnderOwner
  private boolean mayBeAwaited() {
    return !running.isEmpty() && queued.ceilingKey(running.first()) != null;
  }

  @UnderOwner
  private void watch() {
    if (isWatching || !mayBeAwaited()) {
      return;
    }
    isWatching = true;
    long before = generation.get();
    owner.after(SLOW, () -> {
      if (generation.get() == before && mayBeAwaited()) {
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
      threads.runStages(() -> runFrom(owner.decide(() -> {
        Optional<Stage> next = beginNext();
        watchAgain();
        return next;
      })));
    } else {
      threads.deliverUrgentOnExtraThread();
      owner.change(() -> {
        if (!stall.isSet() && mayBeAwaited()) {
          stall.in(member.settings.pollInterval());
        }
        watchAgain();
      });
    }
  }

  /** Returns a health issue if a failure has found no thread for a poll interval. */
  Optional<Complaint> complaint() {
    return !owner.read(() -> stall.isDue()) ? Optional.empty()
        : Optional.of(new Complaint(Complaint.Code.EXECUTOR_STALLED, "stages of failed placements are blocked, and the "
            + Purpose.ACTORS.label() + " has no thread to spare for later failures"));
  }
}
