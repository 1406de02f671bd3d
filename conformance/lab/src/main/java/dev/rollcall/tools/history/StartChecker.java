package dev.rollcall.tools.history;

import dev.rollcall.tools.history.Event.Source;
import dev.rollcall.tools.history.HistoryChecker.Findings;
import dev.rollcall.tools.history.HistoryChecker.Worker;
import java.util.HashMap;
import java.util.Map;

/** The part of the {@link HistoryChecker} that checks when work may start, and in which epoch. Not thread-safe. */
final class StartChecker {
  private final HistoryChecker history;
  private final Findings findings;
  private final Map<Worker, Start> latestStarts = new HashMap<>();
  private final Map<Term, Source> starters = new HashMap<>();
  /** The least epoch in which each name may start: that of its latest start, or the next one once it stops. */
  private final Map<Name, Long> leastEpochs = new HashMap<>();
  /** Reopens that no known expiry explains yet. On real threads, only a late {@code leaseLost} may show a brief one. */
  private final Map<Source, Event.Callback> unexplainedReopens = new HashMap<>();

  private record Start(long epoch, int position) {}

  private record Term(Name name, long epoch) {}

  StartChecker(HistoryChecker history) {
    this.history = history;
    this.findings = history.findings;
  }

  void accept(Event event, int position) {
    Member member = history.member(event.source());
    switch (event) {
      case Event.Called call ->
          member.wasCandidate |= call.method() == Event.Method.CAMPAIGN || call.method() == Event.Method.SERVE;
      case Event.Callback callback -> callback(member, callback, position);
      case Event.FencesTried tried -> checkFences(tried);
      case Event.Happened happened when happened.fact() == Event.Fact.LEASE_LOST ->
          unexplainedReopens.remove(event.source());
      case Event.Happened _,Event.Subscribed _,Event.Notified _ -> {}
      case Event.Seen _,Event.Stored _,Event.Claimed _ -> {}
      case Event.Answered _,Event.JoinSucceeded _,Event.LeaveSucceeded _,Event.ResignSucceeded _ -> {}
      case Event.Drained _,Event.StartGivenUp _,Event.WorkerFailed _,Event.Closing _,Event.ClosesFromWork _ -> {}
    }
  }

  private void callback(Member member, Event.Callback callback, int position) {
    member.wasCandidate |= callback.name().isElection();
    if (callback.stage() == Event.Stage.STARTS) {
      checkLifecycle(callback);
      checkLease(callback);
      checkEpoch(callback, position);
    } else if (callback.stage() == Event.Stage.STOPS) {
      leastEpochs.merge(callback.name(), callback.epoch() + 1, Math::max);
    }
  }

  /** Returns whether the member's state at a start is the state in which it decided on that start. */
  private boolean isPrompt(Source source) {
    return source.isExact() && !history.member(source).isDying();
  }

  private void checkLifecycle(Event.Callback start) {
    Member member = history.member(start.source());
    // Elections close at once, but actors only after the resignations, which need the store.
    boolean closesAtOnce = start.name().isElection() || !member.wasCandidate;
    boolean isOver =
        member.isClosed || (member.hasCloseReturned && !history.isStillGranted(start.source(), start.name()));
    findings.require(!isOver && !(isPrompt(start.source()) && member.isCloseInEffect && closesAtOnce),
        Guarantee.NOTHING_STARTS_AFTER_CLOSE, () -> start + " after close()");
    findings.require(!start.source().isExact() || start.name().isElection() || !member.hasCalledLeave,
        Guarantee.NOTHING_OPENS_AFTER_LEAVE, () -> start + " after leave()");
  }

  private void checkLease(Event.Callback start) {
    Source source = start.source();
    Member member = history.member(source);
    findings.require(!isPrompt(source) || (member.hasLease && source.hosts(start.stored(), start.epoch())),
        Guarantee.STARTS_ONLY_UNDER_LEASE,
        () -> start + (member.hasLease ? ", but it is " + Event.describe(start.stored()) : " without a lease"));
  }

  private void checkEpoch(Event.Callback start, int position) {
    Source source = start.source();
    Member member = history.member(source);
    long epoch = start.epoch();
    Start before = latestStarts.put(new Worker(source, start.name(), start.worker()), new Start(epoch, position));
    boolean repeats = before != null && !start.name().isElection() && before.epoch == epoch;
    boolean reopens = repeats && !member.hasLeaseSince(before.position);
    if (repeats && !reopens && !source.isExact()) {
      unexplainedReopens.putIfAbsent(source, start);
      return;
    }
    findings.require(before == null || before.epoch < epoch || reopens, Guarantee.EPOCHS_RISE,
        () -> start + " after epoch " + before.epoch);
    Source other = starters.put(new Term(start.name(), epoch), source);
    findings.require(other == null || other.equals(source), Guarantee.EPOCHS_RISE, () -> start + ", as did " + other);
    long least = leastEpochs.merge(start.name(), epoch, Math::max);
    findings.require(least == epoch || reopens || !isPrompt(source), Guarantee.EPOCHS_RISE,
        () -> start + ", which has ended");
  }

  private void checkFences(Event.FencesTried tried) {
    Guarantee fencing =
        tried.name().isElection() ? Guarantee.ONLY_THE_HOLDERS_FENCE_PASSES : Guarantee.CLOSED_WORKERS_ARE_FENCED;
    findings.require(!tried.formerWrites() && !(tried.isStale() && isPrompt(tried.source())), fencing, tried::toString);
  }

  void atRest(Findings atRest) {
    unexplainedReopens.values().forEach(
        start -> atRest.require(false, Guarantee.EPOCHS_RISE, () -> start + " again, although no lease has expired"));
  }

  boolean hasStarted(Source source, Name name, long epoch) {
    return source.equals(starters.get(new Term(name, epoch)));
  }
}
