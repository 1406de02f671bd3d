package dev.rollcall.tools.history;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import java.util.Locale;

/** The arguments of a {@link dev.rollcall.MembershipListener}'s callback. Lease callbacks are {@link Event.Fact}s. */
public sealed interface Notification {
  /** @param skipsLoggedViews whether views were left out although the store still has all their changes */
  record ViewChanged(MembershipView before, MembershipView after, boolean skipsLoggedViews) implements Notification {
    @Override
    public String toString() {
      return after + " after " + before;
    }
  }

  record Changed(MembershipChange change, MembershipView view) implements Notification {
    @Override
    public String toString() {
      return change.toString();
    }
  }

  /** {@code joined}, {@code left} or {@code failed}. */
  record NodeChanged(MembershipChange.Kind kind, NodeId node, MembershipView view) implements Notification {
    @Override
    public String toString() {
      return kind.name().toLowerCase(Locale.ROOT) + " " + node + " in view " + view.number();
    }
  }

  record PrimaryElected(PrimaryInfo primary) implements Notification {}

  record PrimaryLost(PrimaryInfo former) implements Notification {}

  record Suspected(NodeId node) implements Notification {}

  record Superseded() implements Notification {}

  record Missed(int events) implements Notification {}
}
