package dev.rollcall.runtime.dispatch;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.dispatch.Events.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Converts membership changes into listener events. Stateless. */
public final class ChangeEvents {
  private ChangeEvents() {}

  /**
   * Returns the events of consecutive changes, each with the view that results from it.
   *
   * @param last the view after all changes
   */
  public static List<Event> oneByOne(MembershipView before, List<MembershipChange> changes, MembershipView last) {
    Views views = new Views(before, last);
    List<Event> events = new ArrayList<>();
    for (MembershipChange change : changes) {
      events.add(new Event("viewChanged", listener -> {
        MembershipView after = views.after(change);
        listener.viewChanged(views.before, after);
      }));
      addTo(events, change, () -> views.after(change));
    }
    return events;
  }

  /** Returns the events for a batch of changes when only the first and the last view are known. */
  public static List<Event> together(MembershipView before, List<MembershipChange> changes, MembershipView after) {
    List<Event> events = new ArrayList<>();
    events.add(new Event("viewChanged", listener -> listener.viewChanged(before, after)));
    changes.forEach(change -> addTo(events, change, () -> after));
    return events;
  }

  private static void addTo(List<Event> events, MembershipChange change, Supplier<MembershipView> after) {
    NodeId node = change.node();
    events.add(new Event("changed", listener -> listener.changed(change, after.get())));
    events.add(switch (change.kind()) {
      case JOINED -> new Event("joined", listener -> listener.joined(node, after.get()));
      case LEFT -> new Event("left", listener -> listener.left(node, after.get()));
      case FAILED -> new Event("failed", listener -> listener.failed(node, after.get()));
    });
  }

  /** Builds the view of each change lazily, because views may be large and many changes may be queued. */
  private static final class Views {
    private final MembershipView last;
    private MembershipView before;
    private MembershipView after;

    Views(MembershipView before, MembershipView last) {
      this.before = before;
      this.after = before;
      this.last = last;
    }

    MembershipView after(MembershipChange change) {
      if (change.viewNumber() > after.number()) {
        before = after;
        after = change.viewNumber() == last.number() ? last : after.after(List.of(change));
      }
      return after;
    }
  }
}
