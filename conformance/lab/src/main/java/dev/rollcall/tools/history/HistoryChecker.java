package dev.rollcall.tools.history;

import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.history.Event.Drained;
import dev.rollcall.tools.history.Event.Fact;
import dev.rollcall.tools.history.Event.Happened;
import dev.rollcall.tools.history.Event.Seen;
import dev.rollcall.tools.history.Event.Source;
import dev.rollcall.tools.history.Event.Stage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks a history against the {@linkplain Guarantee guarantees}: safety after each event, and liveness once the
 * cluster is at rest (quiescent). This class checks leases and running work. {@link StartChecker} checks how work
 * starts, {@link RequestChecker} checks futures, and {@link ListenerChecker} checks membership events.
 *
 * <p>A placement that has ended never becomes valid again. It is therefore enough to read the store at the end of a
 * callback, and a late read cannot cause a false alarm. Not thread-safe.
 */
public final class HistoryChecker {
  final Findings findings = new Findings();
  final StoredViews views = new StoredViews();
  final List<BiConsumer<HistoryChecker, Findings>> checksAtRest = new ArrayList<>();
  private final Map<Source, Member> members = new LinkedHashMap<>();
  private final Map<Name, PlacementRecord> stored = new LinkedHashMap<>();
  private final Map<Worker, Work> works = new LinkedHashMap<>();
  private final List<Worker> subscribers = new ArrayList<>();
  /** The actors that must stop because their member's lease expired, but have not begun to. */
  private final Set<Worker> expired = new LinkedHashSet<>();
  private final Set<Worker> failed = new LinkedHashSet<>();
  private final Set<Event.StartGivenUp> givenUp = new HashSet<>();
  private final Set<Drained> drained = new HashSet<>();
  /** The epochs that may have been starting when a leave ran over. */
  private final Set<Drained> overdueStarts = new HashSet<>();
  private final Set<Event.ClosesFromWork> closers = new HashSet<>();
  private final RequestChecker requests = new RequestChecker(this);
  private final StartChecker starts = new StartChecker(this);
  private final Map<Source, ListenerChecker> listeners = new LinkedHashMap<>();
  private int position;

  /** The first violation of each property. */
  static final class Findings {
    private final Map<Guarantee, String> found = new EnumMap<>(Guarantee.class);
    BiConsumer<Guarantee, String> onFound = (property, why) -> {};

    void require(boolean holds, Guarantee property, Supplier<String> otherwise) {
      if (!holds && !found.containsKey(property)) {
        found.put(property, otherwise.get());
        onFound.accept(property, found.get(property));
      }
    }

    void clear() {
      found.clear();
    }
  }

  record Worker(Source source, Name name, int number) {}

  /** @param placedAt the latest event that showed the work in its place under a valid lease, or its start */
  private record Work(long epoch, int since, int placedAt, Stage stage) {}

  public void accept(Event event) {
    position++;
    Member member = member(event.source());
    starts.accept(event, position);
    switch (event) {
      case Happened happened -> happened(member, happened);
      case Drained timeout -> drained.add(timeout);
      case Event.StartGivenUp start -> givenUp.add(start);
      case Event.ClosesFromWork closer -> closers.add(closer);
      case Event.WorkerFailed failure -> failed.add(new Worker(failure.source(), failure.name(), 0));
      case Event.Closing closing -> closing(member, closing);
      case Seen seen -> seen(member, seen);
      case Event.Callback callback -> callback(callback);
      case Event.Stored sample ->
          learn(sample.name(), withForgottenEpoch(sample.source(), sample.name(), sample.stored()));
      case Event.Claimed claim -> requireOwner(member, claim.source().hosts(claim.stored()), claim);
      case Event.Subscribed added -> subscribers.add(new Worker(added.source(), added.name(), added.worker()));
      case Event.Notified notified -> listener(event.source()).accept(notified.notification());
      case Event.Called _,Event.Answered _,Event.FencesTried _ -> {}
      case Event.JoinSucceeded _,Event.LeaveSucceeded _,Event.ResignSucceeded _ -> {}
    }
    requests.accept(event, position, findings);
  }

  private void happened(Member member, Happened event) {
    switch (event.fact()) {
      case OBSERVES -> member.isObserver = true;
      case HOSTS_NO_ACTORS -> member.hostsActors = false;
      case HAS_NO_LISTENER -> member.hasListener = false;
      case LEASE_VALID -> {
        member.hasLease = true;
        member.leaselessAt = position;
      }
      case LEASE_REVIVED -> {
        member.hasLease = true;
        member.leaselessAt = position;
        member.isLossReportDue = false;
        expired.removeIf(worker -> worker.source.equals(event.source()));
      }
      case LEASE_RETURNED -> {
        member.hasLease = false;
        requireNoWork(event.source());
      }
      case LEASE_EXPIRED, LEASE_BROKEN -> {
        member.hasLease = false;
        member.expiredAt = position;
        member.isKilled |= event.fact() == Fact.LEASE_BROKEN && event.source().isExact();
        // A leaving member gives up its lease deliberately, so it need not report the loss.
        member.isLossReportDue |=
            event.fact() == Fact.LEASE_EXPIRED && member.hasListener && !member.isLossReported && !member.isLeaving;
      }
      case LEASE_LOST, LEASE_REGAINED -> {
        boolean isLost = event.fact() == Fact.LEASE_LOST;
        findings.require(member.isLossReported != isLost, Guarantee.LEASE_EVENTS_ALTERNATE,
            () -> "leaseLost and leaseRegained do not alternate: " + event);
        member.isLossReported = isLost;
        Optional.ofNullable(listeners.get(event.source())).ifPresent(listener -> listener.leaseChanged(isLost));
        member.isLossReportDue = member.isLossReportDue && !isLost;
        if (isLost && !event.source().isExact()) {
          // On real threads, the samples can miss an expiry.
          member.leaselessAt = position;
        }
      }
      case ASKED_TO_LEAVE, EVICTED -> {
        member.hasCalledLeave |= event.fact() == Fact.ASKED_TO_LEAVE;
        member.isLeaving = true;
        member.askedToLeaveAt = position;
      }
      case LEAVE_CANCELLED -> {
        member.hasCalledLeave = false;
        member.isLeaving = false;
        member.isLeaveOverdue = false;
      }
      case LEAVE_OVERDUE -> {
        member.isLeaveOverdue = true;
        member.leaveOverdueAt = position;
        placedAt(event.source()).forEach(overdueStarts::add);
      }
      case OVERLAP_GRANTED -> member.isOverlapGranted = true;
      case ASKED_TO_JOIN, ACTIVE_AGAIN -> member.hasCalledLeave = false;
      case JOINED -> {
        member.isLeaving = false;
        member.isLeaveOverdue = false;
      }
      case ASKED_TO_CLOSE -> member.isAskedToClose = true;
      case CLOSE_IN_EFFECT -> member.isCloseInEffect = true;
      case CLOSE_RETURNED_IN_TIME -> {
        member.hasCloseReturned = true;
        requireOnlyClosersRemain(event.source());
      }
      case CLOSED -> member.isClosed = true;
    }
    // LEASE_BROKEN does not prove that the lease expired, but a subsequent leaseLost callback does.
    if (event.fact() == Fact.LEASE_EXPIRED || (event.fact() == Fact.LEASE_LOST && !member.hasLease)) {
      works.forEach((worker, work) -> {
        if (worker.source.equals(event.source()) && !worker.name.isElection() && work.stage == Stage.STARTED) {
          expired.add(worker);
        }
      });
    }
  }

  /** Once a member has left, any other may take its names. */
  private void requireNoWork(Source source) {
    works.forEach((worker, work) -> findings.require(
        !worker.source.equals(source) || mayOutlastPlacement(worker, work),
        Guarantee.WORKS_ONLY_WHILE_PLACED,
        () -> source + " has left, but still works for " + worker.name + " in epoch " + work.epoch));
  }

  private Stream<Drained> placedAt(Source source) {
    return stored.entrySet().stream().filter(each -> source.hosts(each.getValue()))
        .map(each -> new Drained(source, each.getKey(), each.getValue().epoch()));
  }

  /** A stopped actor may stay placed, because it is handed over only if another member accepts it. */
  private void requireOnlyClosersRemain(Source source) {
    Stream<Name> unreleased = placedAt(source).map(Drained::name).filter(name -> name.isElection()
        && !isCloser(source, name) && !works(source, name) && !member(source).isLeaveOverdue
        && !isStillGranted(source, name));
    List<Name> remaining = Stream.concat(workBesidesClosers(source), unreleased).distinct().toList();
    findings.require(remaining.isEmpty(), Guarantee.CLOSE_WAITS_FOR_OTHER_WORK,
        () -> source + "'s close() returns before it has stopped and released " + remaining);
  }

  /** Returns the names of the work for which a caller of {@code close} must wait. */
  private Stream<Name> workBesidesClosers(Source source) {
    return works.keySet().stream().filter(worker -> worker.source.equals(source) && !isCloser(source, worker.name)
        && !isAbandoned(worker, works.get(worker))
        && !(isStillGranted(source, worker.name) && works.get(worker).since > member(source).askedToLeaveAt))
        .map(Worker::name);
  }

  /** A member grants locks until its workers have stopped, so one that is in {@code close} prolongs that time. */
  boolean isStillGranted(Source source, Name name) {
    return name.isLock()
        && closers.stream().anyMatch(each -> each.source().equals(source) && !each.name().isElection());
  }

  private boolean isCloser(Source source, Name name) {
    return closers.contains(new Event.ClosesFromWork(source, name));
  }

  private void seen(Member member, Seen seen) {
    member.runs.put(seen.name(), seen.runs());
    if (seen.runs() > 0) {
      requireOwner(member, seen.source().hosts(seen.stored(), seen.runs()), seen);
    }
    learn(seen.name(), withForgottenEpoch(seen.source(), seen.name(), seen.stored()));
  }

  private void requireOwner(Member member, boolean isPlaced, Event answer) {
    if (!member.isDying()) {
      findings.require(isPlaced, Guarantee.RUNS_ONLY_WHILE_PLACED, answer::toString);
      findings.require(member.hasLease || !answer.source().isExact(), Guarantee.RUNS_ONLY_WHILE_PLACED,
          () -> answer + "; but it has no lease");
    }
  }

  /**
   * Returns a record that has just been read, or the vacant record that it stands for if it is missing. In virtual time
   * no read is stale, so a known record that is missing has been vacated and forgotten.
   */
  PlacementRecord withForgottenEpoch(Source source, Name name, PlacementRecord read) {
    return source.isExact() && read.epoch() == 0 ? stored(name).vacated() : read;
  }

  private void learn(Name name, PlacementRecord placement) {
    stored.merge(name, placement, (known, read) -> read.epoch() < known.epoch() ? known : read);
    works.replaceAll((worker, work) -> {
      if (!worker.name.equals(name) || placement.epoch() < work.epoch) {
        return work;
      }
      requirePlaced(worker, work, placement);
      return hasOutlivedExpiry(worker, work, placement) ? new Work(work.epoch, work.since, position, work.stage) : work;
    });
  }

  /** Returns whether the lease is valid again and the work has kept its place, so the expiry excuses nothing more. */
  private boolean hasOutlivedExpiry(Worker worker, Work work, PlacementRecord placement) {
    Member member = member(worker.source);
    return member.hasLease && member.expiredAt > work.placedAt && worker.source.hosts(placement, work.epoch);
  }

  private void requirePlaced(Worker worker, Work work, PlacementRecord placement) {
    findings.require(worker.source.hosts(placement, work.epoch) || mayOutlastPlacement(worker, work),
        Guarantee.WORKS_ONLY_WHILE_PLACED, () -> worker.source + " works for " + worker.name + " in epoch " + work.epoch
            + ", but it is " + Event.describe(placement));
  }

  /** Returns whether the application is allowed to keep running after its placement has ended. */
  private boolean mayOutlastPlacement(Worker worker, Work work) {
    return isAbandoned(worker, work) || hasGivenUpLock(worker);
  }

  /** A holder that is in {@code close} gives up its lock once the other work has stopped. */
  private boolean hasGivenUpLock(Worker worker) {
    return worker.name.isLock() && isCloser(worker.source, worker.name)
        && workBesidesClosers(worker.source).findAny().isEmpty();
  }

  /** Returns whether a lease expiry, a kill, a drain timeout or a timed-out start ends the wait for the work. */
  private boolean isAbandoned(Worker worker, Work work) {
    Member member = member(worker.source);
    boolean hasExpired = worker.source.isExact() ? member.expiredAt > work.placedAt : !member.hasLeaseSince(work.since);
    return hasExpired || member.isKilled || hasTimedOut(worker.source, worker.name, work.epoch, work.since);
  }

  private boolean hasTimedOut(Source source, Name name, long epoch, int since) {
    return member(source).leaveOverdueAt > since || overdueStarts.contains(new Drained(source, name, epoch))
        || isOverdue(source, name, epoch) || isGivenUp(source, name, epoch);
  }

  /**
   * Returns whether a start that follows an overdue leave may precede its actual end. Only the earliest end is known,
   * because a drain begins late if the member's thread is waiting for the store.
   */
  private boolean mayPrecedeOverrun(Event.Callback start) {
    Source source = start.source();
    Member member = member(source);
    boolean isStillDraining = works.entrySet().stream().anyMatch(each -> each.getKey().source.equals(source)
        && each.getValue().since < member.leaveOverdueAt
        && source.hosts(stored(each.getKey().name), each.getValue().epoch));
    // On real threads, a start can be decided long before it begins, in an epoch that no sample has seen.
    boolean wasDecided = !source.isExact()
        && (!source.hosts(start.stored(), start.epoch()) || (member.hasCalledLeave && !start.name().isElection()));
    return member.isLeaveOverdue && (isStillDraining || wasDecided);
  }

  /** Returns whether the member may have dropped the name without an orderly stop and release. */
  boolean mayHaveLost(Source source, Name name, long epoch, int since) {
    Member member = member(source);
    return !member.hasLeaseSince(since) || member.isAskedToClose || hasTimedOut(source, name, epoch, since);
  }

  /** Returns whether the drain of this epoch has timed out. */
  boolean isOverdue(Source source, Name name, long epoch) {
    return member(source).isOverlapGranted || drained.contains(new Drained(source, name, epoch));
  }

  boolean isGivenUp(Source source, Name name, long epoch) {
    return givenUp.contains(new Event.StartGivenUp(source, name, epoch));
  }

  private void closing(Member member, Event.Closing event) {
    Worker worker = new Worker(event.source(), event.name(), 0);
    Work work = works.get(worker);
    boolean hasFailed = failed.remove(worker);
    boolean isTrue = work != null && switch (event.reason()) {
      case FAILED -> hasFailed;
      case HANDOVER -> !hasFailed && member.hasLease && worker.source.hosts(event.stored(), work.epoch);
      case LOST -> !hasFailed && mayHaveLost(worker.source, worker.name, work.epoch, work.since);
    };
    findings.require(isTrue || member.isDying(), Guarantee.CLOSE_REASON_IS_TRUE,
        () -> worker.source + " closes its " + (hasFailed ? "failed " : "") + "worker of " + worker.name + " as "
            + event.reason() + (member.hasLease ? " with" : " without") + " a lease; the actor is "
            + Event.describe(event.stored()));
  }

  private void callback(Event.Callback event) {
    if (event.stage() == Stage.STARTS) {
      requireEarlierWorkEnded(event);
      if (mayPrecedeOverrun(event)) {
        overdueStarts.add(new Drained(event.source(), event.name(), event.epoch()));
      }
    }
    Worker worker = new Worker(event.source(), event.name(), event.worker());
    Work work = works.get(worker);
    Stage expected = switch (event.stage()) {
      case STARTS -> null;
      case STARTED, FAILED -> Stage.STARTS;
      case STOPS -> Stage.STARTED;
      case STOPPED -> Stage.STOPS;
    };
    findings.require(work == null ? expected == null : work.stage == expected && work.epoch == event.epoch(),
        Guarantee.CALLBACKS_ALTERNATE,
        () -> event + (work == null ? " without a start" : " after " + work.stage + " in epoch " + work.epoch));
    Work next = work == null ? new Work(event.epoch(), position, position, event.stage())
        : new Work(event.epoch(), work.since, work.placedAt, event.stage());
    works.put(worker, next);
    expired.remove(worker);
    requirePlaced(worker, next, event.stored());
    learn(event.name(), event.stored());
    if (event.stage() == Stage.FAILED || event.stage() == Stage.STOPPED) {
      works.remove(worker);
    }
  }

  /** The listeners, jobs and services of one term run together, but a lock has a single holder. */
  private void requireEarlierWorkEnded(Event.Callback start) {
    boolean isLock = start.name().isLock();
    works.forEach((worker, work) -> findings.require(
        !worker.source.equals(start.source()) || !worker.name.equals(start.name())
            || (isLock ? work.epoch < start.epoch() && hasGivenUpLock(worker) : work.epoch == start.epoch()),
        isLock ? Guarantee.ONE_THREAD_HOLDS : Guarantee.CALLBACKS_ALTERNATE,
        () -> start + " before its work in epoch " + work.epoch + " has ended"));
  }

  /** Returns the first violation of each safety property so far. */
  public Map<Guarantee, String> violations() {
    return new EnumMap<>(findings.found);
  }

  /**
   * Returns the safety and liveness violations. The cluster must be quiescent: all faults have ended, and each member
   * was {@linkplain Seen sampled} after it became idle. More events may be added after this call.
   *
   * @param primary the stored primary
   */
  public Map<Guarantee, String> violationsAtRest(Optional<PrimaryInfo> primary) {
    Findings atRest = new Findings();
    atRest.found.putAll(findings.found);
    members.forEach((source, member) -> atRest.require(!member.isLossReportDue || member.isClosed,
        Guarantee.EVERY_EXPIRY_IS_REPORTED, () -> "the lease of " + source + " expired, but leaseLost did not follow"));
    works.forEach((worker, work) -> atRest.require(
        work.stage == Stage.STARTED && runs(worker.source, worker.name) == work.epoch, Guarantee.CALLBACKS_ALTERNATE,
        () -> worker.source + " has lost " + worker.name + " in epoch " + work.epoch
            + ", but has not stopped it"));
    expired.forEach(worker -> atRest.require(false, Guarantee.STOPS_WITH_LEASE,
        () -> "the lease of " + worker.source + " expired, but " + worker.name + " kept running"));
    failed.forEach(worker -> atRest.require(false, Guarantee.FAILED_WORKERS_CLOSE,
        () -> "the worker of " + worker.name + " at " + worker.source + " failed, but stayed open"));
    stored.forEach((name, placement) -> {
      // An election without candidates may keep the record of a leader that is gone.
      boolean mustRun = !placement.isVacant() && members.entrySet().stream()
          .anyMatch(each -> each.getValue().isActive()
              && (name.isElection() ? each.getKey().hosts(placement) : each.getValue().hostsActors));
      atRest.require(!mustRun || isServed(name, placement.epoch()), Guarantee.NOTHING_LEFT_BEHIND,
          () -> name + " is " + Event.describe(placement) + ", but does not run");
    });
    subscribers.forEach(worker -> atRest.require(runs(worker.source, worker.name) == 0 || works.containsKey(worker),
        Guarantee.NOTHING_LEFT_BEHIND, () -> worker.source + " leads " + worker.name + ", but gained did not follow"));
    listeners.values().forEach(listener -> listener.atRest(primary, atRest));
    starts.atRest(atRest);
    requests.atRest(atRest);
    checksAtRest.forEach(check -> check.accept(this, atRest));
    return atRest.found;
  }

  private boolean isServed(Name name, long epoch) {
    boolean needsWork = !name.isElection() || name.isLock();
    return members.keySet().stream()
        .anyMatch(source -> runs(source, name) == epoch && (!needsWork || works(source, name)));
  }

  ListenerChecker listener(Source source) {
    return listeners.computeIfAbsent(source, _ -> new ListenerChecker(this, source));
  }

  Member member(Source source) {
    return members.computeIfAbsent(source, _ -> new Member());
  }

  boolean isActive(NodeId node) {
    return members.keySet().stream().anyMatch(source -> source.node().equals(node) && member(source).isActive());
  }

  long runs(Source source, Name name) {
    return member(source).runs.getOrDefault(name, 0L);
  }

  boolean runsAnywhere(Name name) {
    return members.keySet().stream().anyMatch(source -> runs(source, name) > 0);
  }

  boolean works(Source source, Name name, int worker) {
    return works.containsKey(new Worker(source, name, worker));
  }

  boolean works(Source source, Name name) {
    return works.keySet().stream().anyMatch(worker -> worker.source.equals(source) && worker.name.equals(name));
  }

  /** Returns the workers whose exemption after an expiry ends with the next sample, if their placement is unchanged. */
  List<Worker> survivorsOfExpiry() {
    return works.keySet().stream().filter(worker -> hasOutlivedExpiry(worker, works.get(worker), stored(worker.name)))
        .toList();
  }

  List<Name> namesAtWork() {
    return works.keySet().stream().map(Worker::name).distinct().toList();
  }

  boolean hasStarted(Source source, Name name, long epoch) {
    return starts.hasStarted(source, name, epoch);
  }

  PlacementRecord stored(Name name) {
    return stored.getOrDefault(name, PlacementRecord.NONE);
  }
}
