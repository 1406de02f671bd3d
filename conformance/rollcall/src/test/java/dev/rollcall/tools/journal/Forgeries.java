package dev.rollcall.tools.journal;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.PrimaryRecord.Holder;
import dev.rollcall.protocol.schema.Suspicion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Generates copies of a journal that each contain one alteration. */
public final class Forgeries {
  private static final ActorId OTHER = ActorId.of("another");

  private final List<JournalEvent> journal;
  private final Set<String> actions;
  private final List<NodeId> nodes;

  /**
   * A forged journal.
   *
   * @param what describes the alteration
   * @param at the index of the first event that differs
   */
  public record Forgery(String what, int at, List<JournalEvent> journal) {}

  public Forgeries(List<JournalEvent> journal, Set<String> actions) {
    this.journal = journal;
    this.actions = actions;
    this.nodes = journal.stream().map(JournalEvent::node).distinct().toList();
  }

  /**
   * Returns the store's final contents after a journal: the last change of each key, and the lower bound for new actor
   * epochs.
   */
  public static Map<Object, Object> end(List<JournalEvent> journal) {
    Map<Object, Object> last = new HashMap<>();
    journal.stream().flatMap(event -> event.changes().stream()).forEach(change -> {
      last.put(EventNumbers.key(change), change);
      if (change instanceof Change.OfForgotten forgotten) {
        last.put("floor", forgotten.epochFloor());
      }
    });
    return last;
  }

  /** Returns all forgeries of the event at the given index. */
  public List<Forgery> at(int place) {
    JournalEvent event = journal.get(place);
    List<Forgery> all = new ArrayList<>();
    all.add(replaced("drop", place, 1, List.of()));
    all.add(replaced("repeat", place + 1, 0, List.of(event)));
    if (place + 1 < journal.size() && !journal.get(place + 1).equals(event)) {
      all.add(replaced("swap", place, 2, List.of(journal.get(place + 1), event)));
    }
    for (String action : actions) {
      if (!action.equals(event.action())) {
        all.add(
            edited("action", place, new JournalEvent(event.millis(), action, event.node(), event.incarnationBefore(),
                event.incarnation(), event.target(), event.changes())));
      }
    }
    NodeId other = other(event.node());
    long before = event.incarnationBefore();
    long after = event.incarnation();
    all.add(edited("node", place, new JournalEvent(
        event.millis(), event.action(), other, before, after, event.target(), event.changes())));
    for (long number : new long[] {before + 1, before - 1, 0}) {
      if (number >= 0 && number != before) {
        all.add(edited("incarnationBefore", place, new JournalEvent(
            event.millis(), event.action(), event.node(), number, after, event.target(), event.changes())));
      }
    }
    for (long number : new long[] {after + 1, after - 1, 0}) {
      if (number >= 0 && number != after) {
        all.add(edited("incarnation", place, new JournalEvent(
            event.millis(), event.action(), event.node(), before, number, event.target(), event.changes())));
      }
    }
    all.add(edited("target", place, new JournalEvent(event.millis(), event.action(), event.node(), before, after,
        event.target().isPresent() ? Optional.empty() : Optional.of(other), event.changes())));
    event.target().ifPresent(target -> all.add(edited("target", place, new JournalEvent(event.millis(), event.action(),
        event.node(), before, after, Optional.of(other(target)), event.changes()))));
    for (int i = 0; i < event.changes().size(); i++) {
      Change change = event.changes().get(i);
      String kind = change.getClass().getSimpleName();
      all.add(changed("no " + kind, place, i, List.of()));
      for (Change forged : forged(change)) {
        all.add(changed(kind, place, i, List.of(forged)));
      }
    }
    return all;
  }

  private NodeId other(NodeId node) {
    return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
  }

  private List<Change> forged(Change change) {
    List<Change> all = new ArrayList<>();
    if (change instanceof Change.OfRecord of) {
      all.add(new Change.OfRecord(other(of.node()), of.record()));
      if (of.record().isPresent()) {
        NodeRecord record = of.record().get();
        all.add(new Change.OfRecord(of.node(), Optional.empty()));
        for (NodeState state : NodeState.values()) {
          if (state != NodeState.LEFT && state != record.state()) {
            all.add(new Change.OfRecord(of.node(), Optional.of(new NodeRecord(state, record.incarnation(),
                record.address(), record.leaseDuration(), record.tags()))));
          }
        }
        all.add(new Change.OfRecord(of.node(), Optional.of(new NodeRecord(record.state(), record.incarnation() + 1,
            record.address(), record.leaseDuration(), record.tags()))));
      } else {
        all.add(new Change.OfRecord(of.node(),
            Optional.of(new NodeRecord(NodeState.FAILED, 2, "address", Optional.empty(), Tags.NONE))));
      }
    } else if (change instanceof Change.OfHeartbeat of) {
      all.add(new Change.OfHeartbeat(other(of.node()), of.heartbeat()));
      of.heartbeat().ifPresent(heartbeat -> {
        all.add(new Change.OfHeartbeat(of.node(), Optional.empty()));
        all.add(new Change.OfHeartbeat(of.node(), Optional.of(heartbeat.next())));
        all.add(new Change.OfHeartbeat(of.node(),
            Optional.of(new Heartbeat(heartbeat.incarnation() + 1, heartbeat.counter()))));
      });
    } else if (change instanceof Change.OfSuspicion of) {
      Suspicion suspicion = of.suspicion();
      all.add(new Change.OfSuspicion(other(of.target()), of.voter(), suspicion));
      all.add(new Change.OfSuspicion(of.target(), other(of.voter()), suspicion));
      all.add(new Change.OfSuspicion(
          of.target(), of.voter(), new Suspicion(suspicion.voterIncarnation() + 1, suspicion.seen())));
      all.add(new Change.OfSuspicion(
          of.target(), of.voter(), new Suspicion(suspicion.voterIncarnation(), suspicion.seen().next())));
    } else if (change instanceof Change.OfView of) {
      all.add(new Change.OfView(of.number() + 1));
      all.add(new Change.OfView(of.number() - 1));
    } else if (change instanceof Change.OfElection of) {
      all.add(of.change());
      forged(of.change()).stream().filter(forged -> !(forged instanceof Change.OfElection))
          .forEach(forged -> all.add(new Change.OfElection(forged)));
    } else if (change instanceof Change.OfPlacement of) {
      all.add(new Change.OfElection(of));
      all.addAll(forged(of));
    } else if (change instanceof Change.OfForgotten of) {
      all.add(new Change.OfElection(of));
      all.add(new Change.OfForgotten(OTHER, of.epochFloor()));
      all.add(new Change.OfForgotten(of.actor(), of.epochFloor() + 1));
      all.add(new Change.OfForgotten(of.actor(), of.epochFloor() - 1));
      all.add(new Change.OfPlacement(of.actor(), new PlacementRecord(of.epochFloor(), Optional.empty()), false));
    } else if (change instanceof Change.OfPrimary of) {
      PrimaryRecord primary = of.primary();
      all.add(new Change.OfPrimary(new PrimaryRecord(primary.term() + 1, primary.holder())));
      all.add(new Change.OfPrimary(new PrimaryRecord(primary.term(), primary.holder().isPresent()
          ? Optional.empty() : Optional.of(new Holder(nodes.get(0), 2, 0)))));
      primary.holder().ifPresent(holder -> {
        all.add(new Change.OfPrimary(new PrimaryRecord(primary.term(),
            Optional.of(new Holder(other(holder.node()), holder.incarnation(), holder.electedAt())))));
        all.add(new Change.OfPrimary(new PrimaryRecord(primary.term(),
            Optional.of(new Holder(holder.node(), holder.incarnation() + 1, holder.electedAt())))));
      });
    }
    return all;
  }

  private List<Change> forged(Change.OfPlacement of) {
    long epoch = of.placement().epoch();
    Optional<ActorHost> host = of.placement().host();
    List<PlacementRecord> placements = new ArrayList<>();
    placements.add(new PlacementRecord(epoch + 1, host));
    placements.add(new PlacementRecord(epoch - 1, host));
    placements.add(new PlacementRecord(epoch,
        host.isPresent() ? Optional.empty() : Optional.of(new ActorHost(nodes.get(0), 2))));
    host.ifPresent(at -> {
      placements.add(new PlacementRecord(epoch, Optional.of(new ActorHost(other(at.node()), at.incarnation()))));
      placements.add(new PlacementRecord(epoch, Optional.of(new ActorHost(at.node(), at.incarnation() + 1))));
    });
    List<Change> all = new ArrayList<>(placements.stream()
        .map(placement -> new Change.OfPlacement(of.actor(), placement, of.arriving())).toList());
    all.add(new Change.OfPlacement(OTHER, of.placement(), of.arriving()));
    all.add(new Change.OfPlacement(of.actor(), of.placement(), !of.arriving()));
    return all;
  }

  private Forgery changed(String what, int place, int change, List<Change> instead) {
    JournalEvent event = journal.get(place);
    List<Change> changes = new ArrayList<>(event.changes());
    changes.remove(change);
    changes.addAll(change, instead);
    return edited(what, place, new JournalEvent(event.millis(), event.action(), event.node(), event.incarnationBefore(),
        event.incarnation(), event.target(), changes));
  }

  private Forgery edited(String field, int place, JournalEvent event) {
    return replaced(field, place, 1, List.of(event));
  }

  private Forgery replaced(String what, int place, int count, List<JournalEvent> instead) {
    List<JournalEvent> forged = new ArrayList<>(journal);
    forged.subList(place, place + count).clear();
    forged.addAll(place, instead);
    JournalEvent subject = count == 0 ? instead.get(0) : journal.get(place);
    return new Forgery(what + " " + subject.action(), place, forged);
  }
}
