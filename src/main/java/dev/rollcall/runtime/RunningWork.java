package dev.rollcall.runtime;

import dev.rollcall.runtime.actors.ActorPolicy;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.election.ElectionPolicy;
import dev.rollcall.runtime.ownership.LeaveStage;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Relates threads to the application's work that a leave waits for: callbacks, jobs and held locks. Thread-safe. */
final class RunningWork {
  private final MemberContext member;
  private final ActorPolicy actors;
  private final ElectionPolicy elections;

  RunningWork(MemberContext member, ActorPolicy actors, ElectionPolicy elections) {
    this.member = member;
    this.actors = actors;
    this.elections = elections;
  }

  /** Returns those of the selected threads that run a callback or job, or hold a lock from a blocking call. */
  Set<Thread> threads(Predicate<Thread> selected) {
    return Stream.of(listenerThread().stream(), actors.callbacks().threads(), elections.calls().threads(),
        elections.jobs().threads(), elections.holders().stream())
        .flatMap(Function.identity()).filter(selected).collect(Collectors.toSet());
  }

  boolean runsOn(Thread thread) {
    return !threads(thread::equals).isEmpty();
  }

  /** Returns whether every actor, election and lock has stopped and is released, or waits only for these threads. */
  boolean isOnlyOn(Set<Thread> threads) {
    return actors.awaitsOnly(threads) && areElectionsOnlyOn(threads);
  }

  boolean areElectionsOnlyOn(Set<Thread> threads) {
    return elections.awaitsOnly(threads);
  }

  /** Returns whether a leave has begun to stop the work. Before, the member may still start more. */
  boolean isLeaving() {
    return member.goal().stage() != LeaveStage.SERVING;
  }

  void releaseLocksOf(Thread holder) {
    elections.releaseLocksOf(holder);
  }

  /** Keeps a term that has begun from starting the listeners that it has not reached yet. */
  void stopAnnouncingTerms() {
    elections.stopAnnouncingTerms();
  }

  /** Returns the thread that is in a callback of the membership listener, or in the drain hook. */
  Optional<Thread> listenerThread() {
    return member.events.callbackThread();
  }

  boolean isListenerIdle() {
    return member.events.isIdle();
  }

  boolean isCallerInCallback() {
    return listenerThread().equals(Optional.of(Thread.currentThread())) || actors.callbacks().ofCaller().isPresent()
        || elections.calls().ofCaller().isPresent();
  }

  boolean isCallerInCallbackOrJob() {
    return isCallerInCallback() || elections.jobs().ofCaller().isPresent();
  }

  /** Returns whether the member runs the calling thread's code: a callback, a job or a dependent stage. */
  boolean isCallerInTask() {
    return isCallerInCallbackOrJob() || member.dispatcher.isInTask();
  }

  /** Returns whether the calling thread runs the member's steps or timers. */
  boolean isCallerInLoop() {
    return member.dispatcher.isInLoop();
  }
}
