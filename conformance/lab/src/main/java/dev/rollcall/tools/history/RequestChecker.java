package dev.rollcall.tools.history;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.history.Event.Answered;
import dev.rollcall.tools.history.Event.Called;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Event.NodeSample;
import dev.rollcall.tools.history.Event.Outcome;
import dev.rollcall.tools.history.Event.Source;
import dev.rollcall.tools.history.Event.Stage;
import dev.rollcall.tools.history.HistoryChecker.Findings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The part of the {@link HistoryChecker} that checks API calls and their futures. Not thread-safe. */
final class RequestChecker {
  private static final int NEVER = Integer.MAX_VALUE;

  private final HistoryChecker history;
  private final Map<Integer, Request> byNumber = new LinkedHashMap<>();
  /** The requests that may change a placement, in the order of the calls. */
  private final Map<Name, List<Request>> byName = new LinkedHashMap<>();
  /** The event index of each actor's latest failure, whether in its start callback or in its worker. */
  private final Map<Name, Integer> failedAt = new HashMap<>();

  /**
   * A callback whose start or drain had timed out.
   *
   * @param placement the latest known placement at that time; the store may already have forgotten a vacant one
   */
  private record LateCallback(long epoch, PlacementRecord placement) {}

  private static final class Request {
    final Called call;
    final int calledAt;
    final boolean wasMemberActive;
    /** The placement at the time of the call. */
    final PlacementRecord before;
    /** The call's result, or null until its future completes. */
    Answered answer;
    int answeredAt = NEVER;
    /**
     * Whether the actor's start callback was hung on the calling member after this call. A hung callback has timed out
     * but is still running. Until it returns, that member cannot start the actor again.
     */
    boolean meetsHungStart;
    /** The actor's late callbacks on the calling member after this call. */
    final List<LateCallback> lateCallbacks = new ArrayList<>();

    Request(Called call, int calledAt, boolean wasMemberActive, PlacementRecord before) {
      this.call = call;
      this.calledAt = calledAt;
      this.wasMemberActive = wasMemberActive;
      this.before = before;
    }

    boolean is(Method method) {
      return call.method() == method;
    }

    boolean is(Outcome outcome) {
      return answer != null && answer.outcome() == outcome;
    }

    boolean isOf(Source source) {
      return call.source().equals(source);
    }

    /**
     * Returns whether the granted epoch ended while its start had to wait for a late callback of an earlier one. A hung
     * start makes the member refuse the next one, and that release may commit only after the late worker has closed.
     */
    boolean endedBehindLateCallback(PlacementRecord now) {
      long granted = answer.epoch();
      return lateCallbacks.stream().anyMatch(late -> late.epoch() < granted
          && hasEnded(granted, meetsHungStart && late.placement().epoch() == granted ? now : late.placement()));
    }

    private boolean hasEnded(long epoch, PlacementRecord stored) {
      return stored.epoch() > epoch || (stored.epoch() == epoch && !call.source().hosts(stored));
    }

    @Override
    public String toString() {
      return call + (answer == null ? "" : ", and " + answer);
    }
  }

  RequestChecker(HistoryChecker history) {
    this.history = history;
  }

  void accept(Event event, int position, Findings findings) {
    switch (event) {
      case Called call -> called(call, position);
      case Answered answer -> answered(answer, position, findings);
      case Event.JoinSucceeded join ->
          findings.require(hasJoined(join), Guarantee.FUTURES_TELL_THE_TRUTH,
              () -> "the node has not joined, but " + join);
      case Event.LeaveSucceeded leave ->
          findings.require(hasLeft(leave), Guarantee.FUTURES_TELL_THE_TRUTH,
              () -> "the node has not left, but " + leave);
      case Event.ResignSucceeded resign ->
          findings.require(hasResigned(resign), Guarantee.FUTURES_TELL_THE_TRUTH,
              () -> "the term has not ended, but " + resign);
      case Event.WorkerFailed failure -> failedAt.put(failure.name(), position);
      case Event.Callback callback -> callback(callback, position);
      case Event.Happened _,Event.Subscribed _,Event.Notified _ -> {}
      case Event.Seen _,Event.Stored _,Event.Claimed _,Event.FencesTried _ -> {}
      case Event.Drained _,Event.StartGivenUp _,Event.Closing _,Event.ClosesFromWork _ -> {}
    }
  }

  private void called(Called call, int position) {
    Request request = new Request(call, position, history.member(call.source()).isActive(),
        history.withForgottenEpoch(call.source(), call.name(), call.stored()));
    byNumber.put(call.number(), request);
    if (!request.is(Method.LOCATE) && !request.is(Method.LEADER)) {
      byName.computeIfAbsent(call.name(), _ -> new ArrayList<>()).add(request);
    }
  }

  private void answered(Answered answer, int position, Findings findings) {
    Request request = byNumber.get(answer.number());
    request.answer = answer;
    request.answeredAt = position;
    findings.require(request.is(Outcome.GRANTED) ? matchesStore(request) : !request.is(Outcome.UNDOCUMENTED),
        Guarantee.FUTURES_TELL_THE_TRUTH, () -> request + ", but it is " + Event.describe(answer.stored()));
    if (request.is(Method.CAMPAIGN) && request.is(Outcome.REFUSED) && answer.source().isExact()) {
      // A refusal ends the duty to lead, so it needs a cause.
      findings.require(!wasActiveThroughout(request), Guarantee.FUTURES_TELL_THE_TRUTH,
          () -> request + ", although the member stays");
    }
  }

  private void callback(Event.Callback callback, int position) {
    if (history.isGivenUp(callback.source(), callback.name(), callback.epoch())) {
      requestsAffectedBy(callback).forEach(request -> request.meetsHungStart = true);
    } else if (callback.stage() == Stage.FAILED) {
      failedAt.put(callback.name(), position);
    }
    if (isLate(callback)) {
      LateCallback late = new LateCallback(callback.epoch(), history.stored(callback.name()));
      requestsAffectedBy(callback).forEach(request -> request.lateCallbacks.add(late));
    }
  }

  /**
   * The store may have a later view by now, even one without the node. A leave in progress must complete first, unless
   * it is cancelled.
   */
  private static boolean hasJoined(Event.JoinSucceeded join) {
    NodeSample before = join.before();
    NodeSample now = join.after();
    long number = join.view().number();
    boolean mayBeOwn = now.isOwn() || (!join.source().isExact() && now.ownIncarnation() == 0);
    boolean wasStored = number < now.viewNumber() || (number == now.viewNumber() && now.state().isMember() && mayBeOwn);
    boolean wasLeaving = before.isOwn() && before.state() == NodeState.LEAVING && !join.isLeaveCancelled();
    return join.view().contains(join.source().node()) && wasStored && (!wasLeaving || number > before.viewNumber());
  }

  /** A live record may belong to another process of the node, or to a later join. */
  private static boolean hasLeft(Event.LeaveSucceeded leave) {
    NodeSample now = leave.after();
    boolean isSameIncarnation = now.incarnation() == leave.before().ownIncarnation();
    return !now.state().isAlive() || (!isSameIncarnation && (!now.isOwn() || leave.mayRejoin()));
  }

  /** A primary without a lease may step down without the store. Its next heartbeat then ends the stored term. */
  private static boolean hasResigned(Event.ResignSucceeded resign) {
    NodeSample before = resign.before();
    NodeSample now = resign.after();
    return !before.isOwn() || before.term() == 0 || now.term() != before.term() || !now.hasLease();
  }

  private boolean isLate(Event.Callback callback) {
    return history.isGivenUp(callback.source(), callback.name(), callback.epoch())
        || history.isOverdue(callback.source(), callback.name(), callback.epoch());
  }

  private Stream<Request> requestsAffectedBy(Event.Callback callback) {
    return byName.getOrDefault(callback.name(), List.of()).stream().filter(request -> request.isOf(callback.source()));
  }

  private boolean wasActiveThroughout(Request request) {
    Member member = history.member(request.call.source());
    return request.wasMemberActive && member.isActive() && member.hasLeaseSince(request.calledAt)
        && member.askedToLeaveAt < request.calledAt;
  }

  /**
   * Checks an API call's result against the stored placement. The placement may be newer than the result, but never
   * older.
   */
  private boolean matchesStore(Request request) {
    Called call = request.call;
    Answered answer = request.answer;
    Member member = history.member(call.source());
    PlacementRecord now = history.withForgottenEpoch(call.source(), call.name(), answer.stored());
    // On real threads, an epoch can begin, end and be forgotten between two samples.
    boolean mayBeForgotten = !call.source().isExact() && now.epoch() == 0 && history.stored(call.name()).epoch() > 0;
    boolean wasStored = mayBeForgotten || now.epoch() > answer.epoch() || (now.epoch() == answer.epoch()
        && now.host().map(host -> host.node().equals(answer.host())).orElse(true));
    boolean isNoOlder = answer.epoch() >= request.before.epoch();
    boolean isStillHere = now.epoch() == request.before.epoch() && call.source().hosts(now);
    boolean mayBeEmpty = !now.equals(request.before)
        || now.host().map(host -> host.isReleased() && request.is(Method.LEADER)).orElse(true);
    return switch (call.method()) {
      case ACTIVATE, PLACE -> wasStored && isNoOlder;
      case MOVE -> wasStored && answer.epoch() > request.before.epoch() && !answer.host().equals(call.source().node());
      case LOCATE, LEADER -> answer.epoch() == 0 ? mayBeEmpty : wasStored && isNoOlder;
      case DEACTIVATE -> !isStillHere;
      case CAMPAIGN -> wasStored && byName.get(call.name()).stream().noneMatch(other -> other.is(Method.RESIGN)
          && other.isOf(call.source()) && other.calledAt < request.calledAt && other.call.runs() >= answer.epoch());
      case RESIGN -> !isStillHere || !member.hasLeaseSince(request.calledAt) || member.isLeaveOverdue
          || member.isOverlapGranted || member.isAskedToClose;
      case SERVE -> false;
    };
  }

  void atRest(Findings findings) {
    for (Request request : byNumber.values()) {
      Source source = request.call.source();
      Name name = request.call.name();
      // A campaign may stay pending while another member is the leader, or while the candidate has not joined the
      // cluster.
      boolean mayWait = request.is(Method.SERVE)
          || (request.is(Method.CAMPAIGN) && !history.member(source).isClosed && history.runs(source, name) == 0);
      findings.require(request.answer != null || mayWait, Guarantee.FUTURES_COMPLETE,
          () -> request + ", which never completes");
      if (request.is(Method.ACTIVATE) && request.is(Outcome.GRANTED)) {
        long epoch = request.answer.epoch();
        findings.require(
            history.hasStarted(source, name, epoch) || request.endedBehindLateCallback(history.stored(name))
                || history.mayHaveLost(source, name, epoch, request.calledAt),
            Guarantee.FUTURES_TELL_THE_TRUTH, () -> request + ", but the actor never starts");
      }
    }
    byName.forEach((name, requests) -> {
      if (name.isElection()) {
        requests.stream().map(request -> request.call.source()).distinct()
            .forEach(source -> lastWins(source, name, requests, findings));
      } else {
        lastWins(name, requests, findings);
      }
    });
  }

  /** Checks that the last request determines the actor's placement. Refused requests have no effect. */
  private void lastWins(Name actor, List<Request> requests, Findings findings) {
    List<Request> effective = requests.stream().filter(request -> !request.is(Outcome.REFUSED)).toList();
    PlacementRecord stored = history.stored(actor);
    if (effective.isEmpty()) {
      findings.require(stored.isVacant(), Guarantee.FUTURES_TELL_THE_TRUTH,
          () -> "all requests for " + actor + " were refused, but it is " + Event.describe(stored));
      return;
    }
    Request last = effective.getLast();
    if (!last.is(Outcome.GRANTED) || !effective.stream().allMatch(other -> other == last || precedes(other, last))) {
      return;
    }
    Source source = last.call.source();
    Member member = history.member(source);
    boolean mustStay = last.is(Method.ACTIVATE) && last == requests.getLast()
        && member.hasLeaseSince(last.calledAt) && member.isActive() && member.askedToLeaveAt < last.calledAt
        && failedAt.getOrDefault(actor, 0) < last.calledAt && !last.meetsHungStart && !member.isOverlapGranted;
    findings.require(mustStay ? history.runs(source, actor) > 0 : stored.isVacant() == last.is(Method.DEACTIVATE),
        Guarantee.LAST_REQUEST_WINS, () -> "last " + last + ", but it is " + Event.describe(stored));
  }

  /**
   * Returns whether the earlier request can only take effect before the last request. Requests on one member take
   * effect in call order.
   */
  private static boolean precedes(Request earlier, Request last) {
    return earlier.isOf(last.call.source()) ? earlier.is(Outcome.GRANTED) || earlier.is(Method.ACTIVATE)
        : earlier.is(Outcome.GRANTED) && earlier.answeredAt < last.calledAt;
  }

  private void lastWins(Source source, Name election, List<Request> requests, Findings findings) {
    List<Request> reasons = new ArrayList<>();
    for (Request request : requests) {
      if (request.isOf(source) && request.is(Method.RESIGN)) {
        reasons.clear();
      } else if (request.isOf(source)) {
        reasons.add(request);
      }
    }
    reasons.removeIf(reason -> reason.is(Outcome.CANCELLED) || reason.is(Outcome.REFUSED));
    boolean leads = history.runs(source, election) > 0;
    findings.require(!reasons.isEmpty() || !leads, Guarantee.LAST_REQUEST_WINS,
        () -> source + " is no candidate for " + election + ", but leads");
    findings.require(reasons.isEmpty() || !history.member(source).isActive() || history.runsAnywhere(election),
        Guarantee.LAST_REQUEST_WINS, () -> source + " is a candidate for " + election + ", but nobody leads");
    for (Request service : requests) {
      if (service.isOf(source) && service.is(Method.SERVE)) {
        boolean isOpen = history.works(source, election, service.call.number());
        findings.require(isOpen == (leads && reasons.contains(service)), Guarantee.LAST_REQUEST_WINS,
            () -> service + ", which " + (isOpen ? "outlasts the resignation" : "is not open although it leads"));
      }
    }
  }
}
