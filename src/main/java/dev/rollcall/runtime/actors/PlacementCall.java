package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.migration.Limits;
import dev.rollcall.runtime.actors.ActorContext.Choice;
import dev.rollcall.runtime.loop.MemberBasics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Calls the application's placement strategy to choose hosts for actors, one call at a time. */
final class PlacementCall {
  private final MemberBasics member;
  private final ActorContext context;
  private volatile Call call = new Call(0, 0, CompletableFuture.completedFuture(Choice.NOTHING));
  private String failure = "";

  PlacementCall(MemberBasics member, ActorContext context) {
    this.member = member;
    this.context = context;
  }

  private record Call(int actors, long sinceNanos, CompletableFuture<Choice> answer) {}

  /**
   * Calls the strategy asynchronously, on a thread that is not shared with application requests. If the result is not
   * ready at once, the member is woken when it arrives.
   */
  void begin(List<MigrationCandidate> candidates, SortedMap<NodeId, NodeLoad> loads) {
    CompletableFuture<Choice> answer = new CompletableFuture<>();
    call = new Call(candidates.size(), member.clock.now(), answer);
    context.dispatcher.placementThread.add(() -> choose(candidates, loads, answer));
    if (isUnderWay()) {
      answer.whenComplete((chosen, failed) -> member.wake.run());
    }
  }

  /**
   * Calls the strategy on this thread, which must be a worker.
   *
   * @throws CompletionException if the strategy throws
   */
  Choice choose(List<MigrationCandidate> candidates, SortedMap<NodeId, NodeLoad> loads) {
    CompletableFuture<Choice> answer = new CompletableFuture<>();
    call = new Call(candidates.size(), member.clock.now(), answer);
    choose(candidates, loads, answer);
    return answer.join();
  }

  private void choose(List<MigrationCandidate> candidates, SortedMap<NodeId, NodeLoad> loads,
      CompletableFuture<Choice> answer) {
    Throwable thrown =
        member.supervisor.run(() -> answer.complete(context.choose(candidates, List.copyOf(loads.values()))));
    if (thrown != null) {
      answer.completeExceptionally(thrown);
    }
  }

  boolean isUnderWay() {
    return !call.answer.isDone();
  }

  /** Returns the nodes that the strategy chose in its latest call; empty if it threw. */
  Optional<Map<ActorId, NodeId>> answer() {
    try {
      Map<ActorId, NodeId> chosen = call.answer.join().nodes();
      failure = "";
      return Optional.of(chosen);
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      member.failures.error("placement failed", "; will retry", cause);
      failure = cause.toString();
      return Optional.empty();
    }
  }

  /** Returns the actor limits of the nodes in the latest {@link #answer}. */
  Limits limits() {
    return call.answer.exceptionally(thrown -> Choice.NOTHING).join().limits();
  }

  /** Clears the strategy's failure from the member's health, once no actor needs placing. */
  void forgetFailure() {
    failure = "";
  }

  /** Returns a health issue if the strategy threw, or has been running for longer than a lease duration. */
  Optional<Complaint> complaint() {
    Call latest = call;
    String thrown = failure;
    Duration taken = member.clock.since(latest.sinceNanos);
    if (!latest.answer.isDone() && taken.compareTo(member.config.leaseDuration()) > 0) {
      return Optional.of(new Complaint(Code.PLACEMENT_BLOCKED, "the placement strategy has run for "
          + taken.toMillis() + " ms to place " + actors(latest)));
    }
    return thrown.isEmpty() ? Optional.empty() : Optional.of(new Complaint(Code.PLACEMENT_FAILED,
        "the placement strategy failed to place " + actors(latest) + ": " + thrown));
  }

  private static String actors(Call call) {
    return call.actors == 1 ? "an actor" : call.actors + " actors";
  }
}
