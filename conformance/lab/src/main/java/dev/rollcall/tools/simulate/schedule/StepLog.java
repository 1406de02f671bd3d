package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The protocol steps of a fleet that keeps a journal, with a cursor that only moves forward. Not thread-safe. */
final class StepLog {
  private final Fleet fleet;
  private final Protocol protocol;
  private final List<Step> steps = new ArrayList<>();
  private int cursor;

  /** @param machine the index of the acting member in the fleet */
  record Step(String action, int machine, Optional<NodeId> target) {}

  StepLog(Fleet fleet, Protocol protocol) {
    this.fleet = fleet;
    this.protocol = protocol;
    fleet.afterEachStep((member, action) -> steps.add(new Step(action, fleet.members().indexOf(member),
        hasTarget(action) ? latestTarget(member, action) : Optional.empty())));
  }

  /** Returns whether the action has another node as its target. */
  boolean hasTarget(String action) {
    return protocol.actions().stream().anyMatch(each -> each.name().equals(action) && each.hasTarget());
  }

  private Optional<NodeId> latestTarget(FleetMember member, String action) {
    List<JournalEvent> events = new ArrayList<>();
    new JournalReader(fleet.store(), fleet.keys())
        .read(Versionstamp.NONE, Long.MAX_VALUE, entry -> events.add(entry.event()));
    return events.stream().filter(event -> event.node().equals(member.node()) && event.action().equals(action))
        .reduce((earlier, later) -> later).flatMap(JournalEvent::target);
  }

  /** Moves the cursor past the next such step, or to the end. Returns whether there was one. */
  boolean skipPast(Predicate<Step> wanted) {
    while (cursor < steps.size()) {
      if (wanted.test(steps.get(cursor++))) {
        return true;
      }
    }
    return false;
  }

  void skipAll() {
    cursor = steps.size();
  }

  /** Returns whether this log begins with all steps before the other's cursor. */
  boolean repeats(StepLog other) {
    return steps.size() >= other.cursor && steps.subList(0, other.cursor).equals(other.steps.subList(0, other.cursor));
  }
}
