package dev.rollcall.runtime.dispatch;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.ownership.Owner;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The callbacks and jobs of actors, or of elections, that have not returned. Thread-safe. */
public final class OpenCalls {
  private final MemberBasics member;
  private final Owner owner;
  /** The innermost call of each thread. */
  private final Map<Thread, Call> calls = new ConcurrentHashMap<>();

  private record Call(String name, ActorId subject, long sinceNanos, @Nullable Call outer) {}

  public OpenCalls(MemberBasics member, Owner owner) {
    this.member = member;
    this.owner = owner;
  }

  /**
   * Runs code of the application on this thread.
   *
   * @param name the name of the listener's method
   * @return what it threw; null if it returned
   */
  public @Nullable Throwable run(String name, ActorId subject, Supervisor.Code code) {
    Thread thread = Thread.currentThread();
    Call outer = calls.get(thread);
    try {
      calls.put(thread, new Call(name, subject, owner.nanos(), outer));
      return member.supervisor.run(code);
    } finally {
      calls.compute(thread, (any, ended) -> outer);
    }
  }

  /** Returns the actor or election in whose call this thread is. */
  public Optional<ActorId> ofCaller() {
    return Optional.ofNullable(calls.get(Thread.currentThread())).map(Call::subject);
  }

  /** Returns whether this thread is in a call for this actor or election, maybe with others nested in it. */
  public boolean isCallerOf(ActorId subject) {
    for (Call call = calls.get(Thread.currentThread()); call != null; call = call.outer) {
      if (call.subject.equals(subject)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether any thread is in a call for this actor or election. */
  public boolean has(ActorId subject) {
    return calls.values().stream().anyMatch(call -> call.subject.equals(subject));
  }

  /**
   * Returns a complaint if a call has taken longer than a lease.
   *
   * @param reason says why a call for this subject may be blocked; may be empty
   */
  public Optional<Complaint> complaint(Function<ActorId, String> reason) {
    long now = member.clock.now();
    return calls.values().stream().min(Comparator.comparingLong(call -> call.sinceNanos - now))
        .filter(call -> member.clock.since(call.sinceNanos).compareTo(member.config.leaseDuration()) > 0)
        .map(call -> new Complaint(Complaint.Code.LISTENER_BLOCKED, "the listener has been in " + call.name + " of "
            + call.subject + " for " + member.clock.since(call.sinceNanos).toMillis() + " ms"
            + reason.apply(call.subject)));
  }
}
