package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.Guarantee.CHANGES_ARE_DELIVERED_ONCE;
import static dev.rollcall.tools.simulate.Guarantee.CHANGE_MATCHES_THE_STORE;
import static dev.rollcall.tools.simulate.Guarantee.LEASE_EVENTS_ALTERNATE;
import static dev.rollcall.tools.simulate.Guarantee.OBSERVER_GETS_EACH_CHANGE;
import static dev.rollcall.tools.simulate.Guarantee.PRIMARY_EVENTS_ALTERNATE;
import static dev.rollcall.tools.simulate.Guarantee.VIEW_PRECEDES_ITS_EVENTS;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.protocol.schema.Registry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The listener of a member or observer in a scenario. It compares each event with the changes that the store has
 * committed, and with the events before it. Not thread-safe.
 */
final class CheckedListener implements MembershipListener {
  private final ScriptedProcess process;
  private final ScenarioRun run;
  private final boolean isObserver;
  /** The view of the latest {@code viewChanged}. */
  private MembershipView view = MembershipView.NONE;
  /** The incarnations of the members, as an application would track them from {@code changed}. */
  private final Map<NodeId, Long> tracked = new HashMap<>();
  /** The change whose {@code joined}, {@code left} or {@code failed} must come next, or null. */
  private MembershipChange announced;
  private Optional<PrimaryInfo> primary = Optional.empty();
  private boolean isSingleChange;
  private boolean isLeaseLost;
  private boolean hasMissed;

  private CheckedListener(ScriptedProcess process, boolean isObserver) {
    this.process = process;
    this.run = process.run();
    this.isObserver = isObserver;
  }

  static CheckedListener ofMember(ScriptedProcess process) {
    return new CheckedListener(process, false);
  }

  static CheckedListener ofObserver(ScriptedProcess process) {
    return new CheckedListener(process, true);
  }

  /** Returns the guarantee that a lost or repeated change violates. */
  Guarantee delivery() {
    return isObserver ? OBSERVER_GETS_EACH_CHANGE : CHANGES_ARE_DELIVERED_ONCE;
  }

  Condition hasCaughtUp() {
    return new Condition(this + " has the events up to the store's view and primary", () -> {
      Registry stored = run.registry();
      boolean isOwedEvents = process.isLive() && !hasMissed && (isObserver || process.isInView().holds());
      return !isOwedEvents || (view.equals(stored.view()) && isComplete() && primary.equals(stored.primary().info()));
    });
  }

  /** Returns whether all events of the latest view have arrived. */
  private boolean isComplete() {
    return announced == null && tracked.equals(incarnations(view));
  }

  private Map<NodeId, Long> incarnations(MembershipView of) {
    MembershipView stored = stored(of);
    return stored.members().stream().collect(Collectors.toMap(node -> node, stored::incarnation));
  }

  private MembershipView stored(MembershipView of) {
    return run.view(of.number());
  }

  @Override
  public void viewChanged(MembershipView before, MembershipView after) {
    require(isComplete(), delivery(), after + " before all events of " + view);
    require(before.equals(view) || hasMissed, delivery(), "a change from " + before + ", but its last was " + view);
    require(after.equals(stored(after)), CHANGE_MATCHES_THE_STORE, after + ", but the store had " + stored(after));
    isSingleChange = before.number() > 0 && before.number() >= run.droppedChanges();
    require(isSingleChange ? after.number() == before.number() + 1 : after.isNewerThan(before), delivery(),
        after + " right after " + before);
    boolean isOwnJoin = before.number() == 0 && !isObserver;
    tracked.clear();
    tracked.putAll(incarnations(isOwnJoin ? after : before));
    if (isOwnJoin) {
      tracked.remove(process.node());
    }
    view = after;
    hasMissed = false;
    callback("viewChanged");
  }

  @Override
  public void changed(MembershipChange change, MembershipView after) {
    require(after.equals(view) && announced == null, VIEW_PRECEDES_ITS_EVENTS, change + " out of order");
    require(run.changes().stream().anyMatch(stored -> matches(change, stored)), CHANGE_MATCHES_THE_STORE,
        change + ", which the store never had");
    require(change.kind() == Kind.JOINED ? tracked.put(change.node(), change.incarnation()) == null
        : tracked.remove(change.node(), change.incarnation()), delivery(), change + ", which changes nothing");
    announced = change;
  }

  /** A derived change has the number of a later view. */
  private boolean matches(MembershipChange change, MembershipChange stored) {
    return change.equals(isSingleChange ? stored : new MembershipChange(change.viewNumber(), stored.node(),
        stored.kind(), stored.incarnation(), stored.address(), stored.tags()));
  }

  @Override
  public void joined(NodeId node, MembershipView after) {
    conclude("joined " + node, Kind.JOINED, node, after);
  }

  @Override
  public void left(NodeId node, MembershipView after) {
    conclude("left " + node, Kind.LEFT, node, after);
  }

  @Override
  public void failed(NodeId node, MembershipView after) {
    conclude("failed " + node, Kind.FAILED, node, after);
  }

  private void conclude(String event, Kind kind, NodeId node, MembershipView after) {
    if (!isObserver && kind != Kind.JOINED && node.equals(process.node())) {
      // A node that abandons its join has left without ever being in a view.
      Long own = tracked.get(node);
      require(own == null ? kind == Kind.LEFT
          : run.changes().stream().anyMatch(each -> each.kind() == kind && each.incarnation() == own),
          delivery(), event + ", which is repeated or never happened");
      view = MembershipView.NONE;
      tracked.clear();
    } else {
      require(after.equals(view) && announced != null, VIEW_PRECEDES_ITS_EVENTS, event + " out of order");
      require(announced == null || (announced.kind() == kind && announced.node().equals(node)), delivery(),
          event + " for " + announced);
    }
    announced = null;
    callback(event);
  }

  @Override
  public void primaryElected(PrimaryInfo elected) {
    require(primary.isEmpty(), PRIMARY_EVENTS_ALTERNATE, "primaryElected twice in a row");
    primary = Optional.of(elected);
    callback("primaryElected " + elected.node());
  }

  @Override
  public void primaryLost(PrimaryInfo former) {
    require(primary.equals(Optional.of(former)), PRIMARY_EVENTS_ALTERNATE, "primaryLost without its primaryElected");
    primary = Optional.empty();
    callback("primaryLost " + former.node());
  }

  @Override
  public void leaseLost() {
    require(!isLeaseLost, LEASE_EVENTS_ALTERNATE, "leaseLost twice in a row");
    isLeaseLost = true;
    callback("leaseLost");
  }

  @Override
  public void leaseRegained() {
    require(isLeaseLost, LEASE_EVENTS_ALTERNATE, "leaseRegained without leaseLost");
    isLeaseLost = false;
    callback("leaseRegained");
  }

  @Override
  public void suspected(NodeId node) {
    callback("suspected " + node);
  }

  @Override
  public void damaged(String key, String problem) {
    callback("damaged");
  }

  @Override
  public void superseded() {
    callback("superseded");
  }

  @Override
  public void evicted() {
    callback("evicted");
  }

  @Override
  public void missed(int events) {
    hasMissed = true;
    callback("missed " + events);
  }

  private void callback(String event) {
    process.callback(isObserver ? "observer: " + event : event);
  }

  private void require(boolean holds, Guarantee guarantee, String received) {
    if (!holds && !process.hasCrashed()) {
      run.violated(guarantee, this + " receives " + received);
    }
  }

  @Override
  public String toString() {
    return (isObserver ? "the observer at " : "the listener of ") + process;
  }
}
