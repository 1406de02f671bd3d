package dev.rollcall.tools.history;

import dev.rollcall.DamagedValueException;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipView;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The views and changes that the store has had, which its own log forgets in time. Not thread-safe. */
final class StoredViews {
  private final Map<Long, MembershipView> views = new HashMap<>();
  private final Map<Long, MembershipChange> joins = new HashMap<>();
  private final Map<Long, MembershipChange> departures = new HashMap<>();
  private MembershipView latest = MembershipView.NONE;
  /** Whether some changes are unknown, because the change log lacks them. */
  private boolean hasGap;
  private long lastIncarnation;
  private Optional<DamagedValueException> damage = Optional.empty();

  /** @param changes the logged changes since a known view, up to the first gap */
  record Update(List<MembershipChange> changes, MembershipView view, long lastIncarnation) {
    static Update since(MembershipView known, Registry registry) {
      return new Update(registry.changesSince(known.number()), registry.viewSince(known),
          Kinds.INCARNATION.get(registry).orElse(0L));
    }
  }

  void apply(Update update) {
    damage = Optional.empty();
    lastIncarnation = Math.max(lastIncarnation, update.lastIncarnation);
    for (MembershipChange change : update.changes) {
      changes(change.kind()).put(change.incarnation(), change);
      if (change.viewNumber() == latest.number() + 1) {
        advanceTo(latest.after(List.of(change)));
      }
    }
    if (update.view.isNewerThan(latest)) {
      // A cluster may begin with an empty view of any number.
      hasGap |= latest.number() > 0 || update.view.size() > 0;
      advanceTo(update.view);
    }
  }

  /** Records that the store could not be read, so the views may be incomplete until the next update. */
  void markUnreadable(DamagedValueException cause) {
    damage = Optional.of(cause);
  }

  Optional<DamagedValueException> damage() {
    return damage;
  }

  private void advanceTo(MembershipView view) {
    latest = view;
    views.put(view.number(), view);
  }

  private Map<Long, MembershipChange> changes(Kind kind) {
    return kind == Kind.JOINED ? joins : departures;
  }

  /** Returns whether some process has begun to join after this one. */
  boolean hasIncarnationAfter(long incarnation) {
    return lastIncarnation > incarnation;
  }

  MembershipView latest() {
    return latest;
  }

  /** Returns whether the store may have had this view, with these incarnations. */
  boolean allows(MembershipView view) {
    MembershipView stored = views.get(view.number());
    return stored == null ? hasGap && !view.isNewerThan(latest) : stored.equals(view)
        && view.members().stream().allMatch(node -> view.incarnation(node) == stored.incarnation(node));
  }

  /** Returns whether the store may have had this change. A derived change has the number of a later view. */
  boolean allows(MembershipChange change) {
    MembershipChange stored = changes(change.kind()).get(change.incarnation());
    return stored == null ? hasGap : change.equals(new MembershipChange(change.viewNumber(), stored.node(),
        stored.kind(), stored.incarnation(), stored.address(), stored.tags()));
  }
}
