package dev.rollcall.runtime.placement;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.Complaint;
import dev.rollcall.Placement;
import dev.rollcall.Refusal;
import dev.rollcall.runtime.actors.MemberActors;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.core.MemberTask;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.OwnershipTable;
import dev.rollcall.runtime.placement.RequiredActorsClaim.Duty;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Ensures that each of the application's required actors has a host. The task places them all after each join, and
 * retries failed placements every poll interval. It then rechecks at least one batch per lease, in case an actor was
 * deactivated. Members that join together place a set of several batches only once; see {@link RequiredActorsClaim}.
 *
 * <p>Placing an actor costs a read even if it has a host. So the failure detector's poll first scans the batch, and the
 * task places the batch only if an actor lacks a host, or if no scan has given a result for a lease.
 */
public final class RequiredActorsTask extends MemberTask {
  /** How often per poll interval a claim is updated by its holder, and read by the members that wait. */
  private static final int CLAIM_CHECKS = 8;

  private final MemberActors actors;
  private final OwnershipTable table;
  private final List<ActorId> required;
  private final RequiredBatches batches;
  private final RequiredActorsClaim claim;
  private final Deadline nextReport = clock.deadline();
  private final Set<ActorId> missing = new TreeSet<>();
  private final Map<ActorId, CompletableFuture<Placement>> requests = new TreeMap<>();
  /** The missing actors that were never found with a host, or whose latest conclusive request failed. */
  private Set<ActorId> unplaced;
  private CompletableFuture<?> answered = CompletableFuture.completedFuture(null);
  private Optional<Complaint> complaint = Optional.empty();
  private long incarnation;
  private boolean needsClaim;

  public RequiredActorsTask(MemberContext member, MemberActors actors, OwnershipTable table, List<ActorId> required) {
    super(member, "the claims on the required actors");
    this.actors = actors;
    this.table = table;
    this.required = List.copyOf(required);
    this.batches = new RequiredBatches(member.node.keys().actors(), required);
    this.claim = new RequiredActorsClaim(member, required);
    this.unplaced = Set.copyOf(required);
    missing.addAll(required);
  }

  /** Returns whether some required actor is not known to have a host. */
  public boolean hasMissing() {
    return !missing.isEmpty();
  }

  @Override
  public void addComplaints(List<Complaint> found) {
    complaint.filter(_ -> member.wantsMembership()).ifPresent(found::add);
  }

  private boolean isEnabled() {
    return !required.isEmpty() && member.isActive() && member.wantsMembership();
  }

  @Override
  protected Optional<SharedPoll> sharedPoll() {
    // A claim is withdrawn when the task is due, so the scan must not postpone that.
    if (!isEnabled() || !isDueSoon() || hasMissing() || !requests.isEmpty() || claim.isHeld()) {
      return Optional.empty();
    }
    return batches.scan().map(scan -> new SharedPoll(scan::declareReads, snapshot -> {
      switch (scan.check(snapshot)) {
        case ALL_HOSTED -> {
          batches.advance();
          deadline.in(member.config.leaseDuration());
        }
        case SOME_WITHOUT_HOST -> deadline.now();
        case INCOMPLETE -> {}
      }
    }));
  }

  @Override
  protected long run() {
    if (!isEnabled()) {
      return Deadline.NEVER;
    }
    if (!answered.isDone()) {
      return claim.isHeld() ? reportProgress() : Deadline.NEVER;
    }
    if (!requests.isEmpty()) {
      collectAnswers();
      reportResult();
    }
    if (member.process().incarnation() != incarnation) {
      incarnation = member.process().incarnation();
      missing.addAll(required);
      needsClaim = missing.size() > RequiredBatches.SIZE;
      deadline.now();
    }
    if (!deadline.isDue()) {
      return deadline.left();
    }
    // The result of the first pass is a lease old by now, so a member that joins later must check for itself.
    claim.withdraw();
    return switch (needsClaim ? claim.tryClaim(missing.size()) : Duty.PLACE) {
      case PLACE -> place();
      case WAIT -> runIn(claimInterval());
      case NONE -> placedByOther();
    };
  }

  private Duration claimInterval() {
    return settings.pollInterval().dividedBy(CLAIM_CHECKS);
  }

  private long runIn(Duration time) {
    deadline.in(time);
    return deadline.left();
  }

  private long reportProgress() {
    if (!nextReport.isAhead()) {
      // Zero would mean success, which is not known before the answers are collected.
      claim.report(Math.max(1, requests.values().stream().filter(request -> !request.isDone()).count()));
      nextReport.in(claimInterval());
    }
    return nextReport.left();
  }

  /** After a failure, the other members try for themselves, because their strategies or connections may do better. */
  private void reportResult() {
    if (missing.isEmpty()) {
      claim.report(0);
    } else {
      claim.withdraw();
    }
  }

  private long placedByOther() {
    needsClaim = false;
    missing.clear();
    unplaced = Set.of();
    complaint = Optional.empty();
    return runIn(member.config.leaseDuration());
  }

  /** Requests the placement of the missing actors, and of the next batch to recheck. */
  private long place() {
    needsClaim = false;
    missing.forEach(actor -> requests.put(actor, actors.placeRequired(actor)));
    for (ActorId actor : batches.current()) {
      // Skip this member's own actors. A request to place a stopping actor would wait, and so delay the next batch.
      if (table.entry(actor).claim() == Entry.Claim.FREE) {
        requests.computeIfAbsent(actor, actors::placeRequired);
      }
    }
    batches.advance();
    deadline.in(member.config.leaseDuration());
    answered = CompletableFuture.allOf(requests.values().toArray(CompletableFuture<?>[]::new));
    answered.whenComplete((all, failure) -> member.wake.run());
    return claim.isHeld() ? claimInterval().toNanos() : Deadline.NEVER;
  }

  private void collectAnswers() {
    SortedMap<ActorId, Throwable> failures = new TreeMap<>();
    requests.forEach((actor, request) -> request.handle((placed, failure) -> Optional.ofNullable(failure)).join()
        .ifPresent(failure -> failures.put(actor, failure)));
    requests.clear();
    missing.clear();
    missing.addAll(failures.keySet());
    // An outage, and the rejoin that may follow it, say nothing about an actor that had a host.
    failures.entrySet().removeIf(e -> !unplaced.contains(e.getKey()) && e.getValue() instanceof ActorRefusedException no
        && (no.reason() == Refusal.STORE_UNAVAILABLE || no.reason() == Refusal.NOT_IN_THIS_STATE));
    unplaced = Set.copyOf(failures.keySet());
    complaint = failures.values().stream().findFirst().map(first -> new Complaint(Complaint.Code.ACTORS_NOT_PLACED,
        "required actors may have no host (" + failures.size() + "); will retry: " + first));
    deadline.in(missing.isEmpty() ? member.config.leaseDuration() : settings.pollInterval());
  }
}
