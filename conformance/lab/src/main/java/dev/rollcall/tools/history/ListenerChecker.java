package dev.rollcall.tools.history;

import static dev.rollcall.tools.history.Guarantee.CHANGES_ARE_DELIVERED_ONCE;
import static dev.rollcall.tools.history.Guarantee.CHANGE_MATCHES_THE_STORE;
import static dev.rollcall.tools.history.Guarantee.EXPIRY_ENDS_TERM;
import static dev.rollcall.tools.history.Guarantee.OBSERVER_GETS_EACH_CHANGE;
import static dev.rollcall.tools.history.Guarantee.PRIMARY_EVENTS_ALTERNATE;
import static dev.rollcall.tools.history.Guarantee.SUSPICION_IS_REPORTED;
import static dev.rollcall.tools.history.Guarantee.VIEW_PRECEDES_ITS_EVENTS;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.tools.history.Event.Source;
import dev.rollcall.tools.history.HistoryChecker.Findings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of the {@link HistoryChecker} that compares each event of one membership listener with the store's changes,
 * and with the events before it. Not thread-safe.
 */
final class ListenerChecker {
  private final HistoryChecker history;
  private final Source source;
  private final Member member;
  /** The incarnations of the members, as an application would track them from {@code changed}. */
  private final Map<NodeId, Long> tracked = new HashMap<>();
  /** The view of the latest {@code viewChanged}, until the node itself departs. */
  private MembershipView view = MembershipView.NONE;
  /** The change whose {@code joined}, {@code left} or {@code failed} must come next, or null. */
  private MembershipChange announced;
  private Optional<PrimaryInfo> primary = Optional.empty();
  /** The node's latest incarnation that was in a view and has departed. */
  private long departedIncarnation;
  private long newestView;
  private long newestTerm;
  /** The latest term of this member that has ended with its lease, or 0. */
  private long expiredTerm;
  private boolean hasMissed;

  ListenerChecker(HistoryChecker history, Source source) {
    this.history = history;
    this.source = source;
    this.member = history.member(source);
  }

  void leaseChanged(boolean isLost) {
    history.findings.require(!isPrimaryLostDue(), EXPIRY_ENDS_TERM,
        () -> this + " receives a further lease event, but no primaryLost for its expired term " + expiredTerm);
    if (isLost) {
      expiredTerm = primary.filter(this::isOwn).map(PrimaryInfo::term).orElse(expiredTerm);
    }
  }

  /** A member is notified of its first term before its own join, so its incarnation may be unknown. */
  private boolean isOwn(PrimaryInfo holder) {
    return holder.node().equals(source.node())
        && tracked.getOrDefault(source.node(), holder.incarnation()) == holder.incarnation();
  }

  boolean isPrimaryLostDue() {
    return primary.isPresent() && primary.get().term() == expiredTerm && isOwn(primary.get());
  }

  void accept(Notification event) {
    // On real threads, the member's thread can queue an event between the two that the timer thread queues.
    require(!isPrimaryLostDue() || event instanceof Notification.PrimaryLost || !source.isExact(), EXPIRY_ENDS_TERM,
        event, "between leaseLost and primaryLost");
    switch (event) {
      case Notification.ViewChanged changed -> viewChanged(changed);
      case Notification.Changed changed -> changed(changed);
      case Notification.NodeChanged changed -> nodeChanged(changed);
      case Notification.PrimaryElected elected -> primaryElected(elected);
      case Notification.PrimaryLost lost -> primaryLost(lost);
      case Notification.Suspected suspected ->
          require(!suspected.node().equals(source.node()), SUSPICION_IS_REPORTED, event, "about itself");
      case Notification.Superseded _ -> endIncarnation(event);
      case Notification.Missed _ -> hasMissed = true;
    }
  }

  private void primaryElected(Notification.PrimaryElected event) {
    require(primary.isEmpty(), PRIMARY_EVENTS_ALTERNATE, event, "before primaryLost");
    require(event.primary().term() >= newestTerm, PRIMARY_EVENTS_ALTERNATE, event, "after a later term");
    primary = Optional.of(event.primary());
    newestTerm = event.primary().term();
    require(!isPrimaryLostDue(), EXPIRY_ENDS_TERM, event, "although that term has expired");
  }

  private void primaryLost(Notification.PrimaryLost event) {
    require(primary.equals(Optional.of(event.former())), PRIMARY_EVENTS_ALTERNATE, event, "without its election");
    primary = Optional.empty();
  }

  private void viewChanged(Notification.ViewChanged event) {
    requireComplete(event);
    require(event.before().equals(view) || hasMissed, delivery(), event, "although that was not its last view");
    requireStored(history.views.allows(event.after()), CHANGE_MATCHES_THE_STORE, event,
        "although the store never had it");
    require(event.after().number() > newestView, delivery(), event, "although it is not new");
    require(!event.skipsLoggedViews(), delivery(), event, "although the store has the views in between");
    boolean isOwnJoin = event.before().number() == 0 && !member.isObserver;
    tracked.clear();
    tracked.putAll(incarnations(isOwnJoin ? event.after() : event.before()));
    if (isOwnJoin) {
      tracked.remove(source.node());
    }
    view = event.after();
    newestView = view.number();
    hasMissed = false;
  }

  private void changed(Notification.Changed event) {
    MembershipChange change = event.change();
    require(event.view().equals(view) && announced == null, VIEW_PRECEDES_ITS_EVENTS, event, "out of order");
    require(change.viewNumber() == event.view().number(), CHANGE_MATCHES_THE_STORE, event,
        "with view " + event.view().number());
    requireStored(history.views.allows(change), CHANGE_MATCHES_THE_STORE, event, "although the store never had it");
    require(change.kind() == Kind.JOINED ? tracked.put(change.node(), change.incarnation()) == null
        : tracked.remove(change.node(), change.incarnation()), delivery(), event, "although it changes nothing");
    announced = change;
  }

  private void nodeChanged(Notification.NodeChanged event) {
    if (!member.isObserver && event.kind() != Kind.JOINED && event.node().equals(source.node())) {
      departed(event);
    } else {
      require(event.view().equals(view) && announced != null, VIEW_PRECEDES_ITS_EVENTS, event, "out of order");
      require(announced == null || (announced.kind() == event.kind() && announced.node().equals(event.node())),
          delivery(), event, "for another change");
    }
    announced = null;
  }

  private void departed(Notification.NodeChanged event) {
    requireStored(mayHaveDeparted(event.kind()), delivery(), event, "although it is repeated or never happened");
    departedIncarnation = tracked.getOrDefault(source.node(), departedIncarnation);
    endIncarnation(event);
  }

  /** The store's changes omit the departure of a Joining node, and show the failure of a Leaving node as a leave. */
  private boolean mayHaveDeparted(Kind kind) {
    Long own = tracked.get(source.node());
    if (own == null) {
      return kind == Kind.LEFT || history.views.hasIncarnationAfter(departedIncarnation);
    }
    return Stream.of(kind, Kind.LEFT)
        .anyMatch(stored -> history.views.allows(new MembershipChange(view.number(), source.node(), stored, own)));
  }

  private void endIncarnation(Notification event) {
    requireComplete(event);
    view = MembershipView.NONE;
    tracked.clear();
  }

  private void requireComplete(Notification event) {
    require(isComplete(), delivery(), event, "before all events of its last view");
  }

  private boolean isComplete() {
    return announced == null && tracked.equals(incarnations(view));
  }

  private static Map<NodeId, Long> incarnations(MembershipView of) {
    return of.members().stream().collect(Collectors.toMap(node -> node, of::incarnation));
  }

  /** Checks that the listener has caught up with the store. */
  void atRest(Optional<PrimaryInfo> storedPrimary, Findings findings) {
    findings.require(!isPrimaryLostDue(), EXPIRY_ENDS_TERM,
        () -> this + " has received leaseLost, but no primaryLost for its term " + expiredTerm);
    boolean isOwedEvents =
        (member.isObserver || member.hasLease) && !member.isAskedToClose && !member.isClosed && !hasMissed;
    MembershipView stored = history.views.latest();
    requireStored(findings, !isOwedEvents || (view.equals(stored) && isComplete() && primary.equals(storedPrimary)),
        delivery(), () -> this + " has the events up to " + view + " and " + primary + ", but the store has " + stored
            + " and " + storedPrimary);
  }

  /** Returns the guarantee that a lost or repeated change violates. */
  private Guarantee delivery() {
    return member.isObserver ? OBSERVER_GETS_EACH_CHANGE : CHANGES_ARE_DELIVERED_ONCE;
  }

  private void require(boolean holds, Guarantee guarantee, Notification event, String circumstance) {
    history.findings.require(holds, guarantee, () -> this + " receives " + event + " " + circumstance);
  }

  private void requireStored(boolean holds, Guarantee guarantee, Notification event, String circumstance) {
    requireStored(history.findings, holds, guarantee, () -> this + " receives " + event + " " + circumstance);
  }

  /** A comparison with a store that cannot be read shows nothing about the listener, so it reports the damage. */
  private void requireStored(Findings findings, boolean holds, Guarantee guarantee, Supplier<String> otherwise) {
    history.views.damage().ifPresentOrElse(
        damage -> findings.require(holds, Guarantee.DOCTOR, () -> History.describe(damage)),
        () -> findings.require(holds, guarantee, otherwise));
  }

  @Override
  public String toString() {
    return (member.isObserver ? "the observer at " : "the listener of ") + source;
  }
}
