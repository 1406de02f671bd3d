package dev.rollcall.tools.history;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.tools.history.Event.Fact;
import dev.rollcall.tools.history.Event.Source;
import java.util.function.Consumer;

/** Records each callback of a member's or an observer's listener in a {@link History}, and then forwards it. */
public final class ListenerRecorder implements MembershipListener {
  private final History history;
  private final Source source;
  private final Consumer<Fact> facts;
  private final MembershipListener next;

  ListenerRecorder(History history, Source source, Consumer<Fact> facts, MembershipListener next) {
    this.history = history;
    this.source = source;
    this.facts = facts;
    this.next = next;
  }

  /** Records that the listener is owed no further events. */
  public void closed() {
    facts.accept(Fact.CLOSED);
  }

  /** Returns whether the listener has received {@code leaseLost} in its own term, and no {@code primaryLost} since. */
  boolean isPrimaryLostDue() {
    return history.isPrimaryLostDue(source);
  }

  private void record(Notification notification) {
    history.record(new Event.Notified(source, notification));
  }

  private void recordDeparture(Kind kind, NodeId node, MembershipView view) {
    if (node.equals(source.node())) {
      // No viewChanged precedes a member's own departure.
      history.sampleViews();
    }
    record(new Notification.NodeChanged(kind, node, view));
  }

  @Override
  public void viewChanged(MembershipView before, MembershipView after) {
    history.sampleViews();
    boolean skips = before.number() > 0 && after.number() > before.number() + 1;
    record(new Notification.ViewChanged(before, after, skips && history.isLogged(before, after)));
    next.viewChanged(before, after);
  }

  @Override
  public void changed(MembershipChange change, MembershipView view) {
    record(new Notification.Changed(change, view));
    next.changed(change, view);
  }

  @Override
  public void joined(NodeId node, MembershipView view) {
    record(new Notification.NodeChanged(Kind.JOINED, node, view));
    next.joined(node, view);
  }

  @Override
  public void left(NodeId node, MembershipView view) {
    recordDeparture(Kind.LEFT, node, view);
    next.left(node, view);
  }

  @Override
  public void failed(NodeId node, MembershipView view) {
    recordDeparture(Kind.FAILED, node, view);
    next.failed(node, view);
  }

  @Override
  public void suspected(NodeId node) {
    record(new Notification.Suspected(node));
    next.suspected(node);
  }

  @Override
  public void primaryElected(PrimaryInfo primary) {
    record(new Notification.PrimaryElected(primary));
    next.primaryElected(primary);
  }

  @Override
  public void primaryLost(PrimaryInfo former) {
    record(new Notification.PrimaryLost(former));
    next.primaryLost(former);
  }

  @Override
  public void leaseLost() {
    facts.accept(Fact.LEASE_LOST);
    next.leaseLost();
  }

  @Override
  public void leaseRegained() {
    facts.accept(Fact.LEASE_REGAINED);
    next.leaseRegained();
  }

  @Override
  public void damaged(String key, String problem) {
    next.damaged(key, problem);
  }

  @Override
  public void superseded() {
    record(new Notification.Superseded());
    next.superseded();
  }

  @Override
  public void evicted() {
    next.evicted();
  }

  @Override
  public void missed(int events) {
    record(new Notification.Missed(events));
    next.missed(events);
  }
}
