package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The callbacks and jobs of actors, or of elections, that have not returned. Thread-safe. */
final class OpenCalls {
  private final MemberContext member;
  /** The innermost call of each thread. */
  private final Map<Thread, Call> calls = new ConcurrentHashMap<>();

  private record Call(String name, ActorId subject, long sinceNanos, @Nullable Call outer) {}

  /** Code of the application. */
  interface Code {
    void run() throws Exception;
  }

  OpenCalls(MemberContext member) {
    this.member = member;
  }

  /**
   * Runs code of the application on this thread.
   *
   * @param name the name of the listener's method
   * @return what it threw; null if it returned
   */
  @Nullable
  Throwable run(String name, ActorId subject, Code code) {
    Thread thread = Thread.currentThread();
    Call outer = calls.get(thread);
    try {
      calls.put(thread, new Call(name, subject, member.owner.nanos(), outer));
      code.run();
      return null;
    } catch (Throwable e) {
      return e;
    } finally {
      calls.compute(thread, (any, ended) -> outer);
    }
  }

  /** Returns the actor or election in whose call this thread is. */
  Optional<ActorId> ofCaller() {
    return Optional.ofNullable(calls.get(Thread.currentThread())).map(Call::subject);
  }

  /** Returns whether this thread is in a call for this actor or election, maybe with others nested in it. */
  boolean isCallerOf(ActorId subject) {
    for (Call call = calls.get(Thread.currentThread()); call != null; call = call.outer) {
      if (call.subject.equals(subject)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether any thread is in a call for this actor or election. */
  boolean has(ActorId subject) {
    return calls.values().stream().anyMatch(call -> call.subject.equals(subject));
  }

  /**
   * Returns a complaint if a call has taken longer than a lease.
   *
   * @param reason says why a call for this subject may be blocked; may be empty
   */
  Optional<Complaint> complaint(Function<ActorId, String> reason) {
    long now = member.clock.now();
    return calls.values().stream().min(Comparator.comparingLong(call -> call.sinceNanos - now))
        .filter(call -> member.clock.since(call.sinceNanos).compareTo(member.config.leaseDuration()) > 0)
        .map(call -> new Complaint(Complaint.Code.LISTENER_BLOCKED, "the listener has been in " + call.name + " of "
            + call.subject + " for " + member.clock.since(call.sinceNanos).toMillis() + " ms"
            + reason.apply(call.subject)));
  }
}
