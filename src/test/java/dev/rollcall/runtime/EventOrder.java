package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Checks that one member invokes its callbacks in a legal order. */
final class EventOrder implements MembershipListener, ActorListener {
  private enum Held { YES, NO, EITHER }

  private final NodeId self;
  private final Consumer<String> onViolation;
  private MembershipView view = MembershipView.NONE;
  private long newestView;
  /** The joins and departures in the latest view that the listener has not received yet. */
  private final Set<NodeId> pendingJoins = new HashSet<>();
  private final Set<NodeId> pendingDepartures = new HashSet<>();
  private PrimaryInfo primary;
  private long newestTerm;
  private Held lease = Held.YES;
  private final Map<ActorId, Long> running = new HashMap<>();
  private final Map<ActorId, Long> unstarted = new HashMap<>();
  private final Map<ActorId, Long> newestEpochs = new HashMap<>();

  EventOrder(NodeId self, Consumer<String> onViolation) {
    this.self = self;
    this.onViolation = onViolation;
  }

  private void require(boolean right, String event, Object... about) {
    if (!right) {
      onViolation.accept(self + " received " + event + " out of order: " + Arrays.toString(about));
    }
  }

  @Override
  public void viewChanged(MembershipView before, MembershipView after) {
    require(pendingJoins.isEmpty() && pendingDepartures.isEmpty(), "viewChanged before all changes of the last",
        pendingJoins, pendingDepartures);
    require(before.number() == view.number(), "viewChanged", "before", before.number(), "last", view.number());
    require(after.number() > newestView, "viewChanged", "after", after.number(), "newest", newestView);
    if (before.number() == 0) {
      pendingJoins.add(self);
    } else {
      pendingJoins.addAll(after.membersWithout(before));
      pendingJoins.addAll(after.restartedSince(before));
    }
    pendingDepartures.addAll(after.restartedSince(before));
    pendingDepartures.addAll(before.membersWithout(after));
    view = after;
    newestView = after.number();
  }

  @Override
  public void joined(NodeId node, MembershipView of) {
    require(pendingJoins.remove(node) && of.number() == view.number(), "joined", node, of.number(), view.number());
  }

  @Override
  public void left(NodeId node, MembershipView of) {
    gone("left", node);
  }

  @Override
  public void failed(NodeId node, MembershipView of) {
    gone("failed", node);
  }

  private void gone(String event, NodeId node) {
    if (pendingDepartures.remove(node)) {
      return;
    }
    require(node.equals(self), event, node, "in view", view.number());
    if (event.equals("left")) {
      require(running.isEmpty(), "left before deactivated", running);
    }
    end();
  }

  @Override
  public void superseded() {
    end();
  }

  /**
   * Resets the checker when the member's incarnation ends. The next incarnation starts without a view, and may gain or
   * lose a lease without a callback.
   */
  private void end() {
    require(pendingJoins.isEmpty() && pendingDepartures.isEmpty(), "its own departure before all changes of a view",
        pendingJoins, pendingDepartures);
    view = MembershipView.NONE;
    lease = Held.EITHER;
  }

  @Override
  public void suspected(NodeId node) {
    require(!node.equals(self), "suspected", node);
  }

  @Override
  public void primaryElected(PrimaryInfo elected) {
    require(primary == null, "primaryElected", elected, "before primaryLost", primary);
    require(elected.term() >= newestTerm, "primaryElected", elected, "after term", newestTerm);
    primary = elected;
    newestTerm = elected.term();
  }

  @Override
  public void primaryLost(PrimaryInfo former) {
    require(former.equals(primary), "primaryLost", former, "while it was", primary);
    primary = null;
  }

  @Override
  public void leaseLost() {
    require(lease != Held.NO, "leaseLost", "twice");
    lease = Held.NO;
  }

  @Override
  public void leaseRegained() {
    require(lease != Held.YES, "leaseRegained", "but not that it was lost");
    lease = Held.YES;
  }

  @Override
  public void missed(int events) {
    require(false, "missed", events, "the listener never blocks long enough to miss events");
  }

  @Override
  public void activated(ActorId actor, long epoch) {
    require(!running.containsKey(actor), "activated", actor, epoch, "while it runs");
    require(epoch >= newestEpochs.getOrDefault(actor, 1L), "activated", actor, epoch, "after", newestEpochs.get(actor));
    unstarted.remove(actor);
    running.put(actor, epoch);
    newestEpochs.put(actor, epoch);
  }

  /** Records that the {@code activated} callback threw, which makes {@code deactivated} optional. */
  void threwAt(ActorId actor) {
    unstarted.put(actor, running.remove(actor));
  }

  @Override
  public void deactivated(ActorId actor, long epoch) {
    Long was = running.containsKey(actor) ? running.remove(actor) : unstarted.remove(actor);
    require(was != null && was == epoch, "deactivated", actor, epoch, "while it ran in", was);
  }
}
