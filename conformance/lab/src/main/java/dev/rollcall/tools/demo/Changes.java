package dev.rollcall.tools.demo;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes the differences between two snapshots of the cluster, as sentences for the timeline. */
final class Changes {
  private final Scene before;
  private final Scene after;
  private final Map<String, NodeChange> nodeChanges = new LinkedHashMap<>();
  private final List<String> sentences = new ArrayList<>();

  private record NodeChange(String singular, List<NodeId> nodes) {}

  private Changes(Scene before, Scene after) {
    this.before = before;
    this.after = after;
  }

  /** Returns one sentence per notable change. */
  static List<String> between(Scene before, Scene after) {
    Changes changes = new Changes(before, after);
    for (int i = 0; i < after.lanes().size(); i++) {
      Scene.Lane was = before.lanes().get(i);
      Scene.Lane is = after.lanes().get(i);
      changes.faults(was, is);
      changes.record(was, is);
      changes.process(was, is);
    }
    changes.nodeChanges.forEach((plural, change) -> changes.sentences.add(names(change.nodes()) + " "
        + (change.nodes().size() == 1 ? change.singular() : plural)));
    changes.links();
    changes.primary();
    changes.splitBrain();
    changes.actors();
    return changes.sentences;
  }

  private void faults(Scene.Lane was, Scene.Lane is) {
    boolean up = is.up();
    addIf(was.up() && !up, is, "is killed", "are killed");
    addIf(!was.up() && up, is, "is started", "are started");
    addIf(!was.paused() && is.paused(), is, "is paused", "are paused");
    addIf(was.paused() && !is.paused() && up, is, "resumes", "resume");
    addIf(!was.cut() && is.cut(), is, "cannot reach the store", "cannot reach the store");
    addIf(was.cut() && !is.cut() && up, is, "reaches the store again", "reach the store again");
  }

  private void record(Scene.Lane was, Scene.Lane is) {
    SortedSet<NodeId> voters = new TreeSet<>(is.suspectedBy());
    voters.removeAll(was.suspectedBy());
    String by = " suspected by " + names(voters);
    addIf(!voters.isEmpty(), is, "is" + by, "are" + by);
    NodeState to = is.record();
    if (was.record() == to && was.incarnation() == is.incarnation()) {
      return;
    }
    addIf(was.record() == NodeState.FAILED && to != NodeState.FAILED, is,
        "learns that it was marked as failed, and resets", "learn that they were marked as failed, and reset");
    addIf(to == NodeState.JOINING, is, "asks to join", "ask to join");
    addIf(to == NodeState.ACTIVE, is, "is a member, incarnation " + is.incarnation(), "are members");
    addIf(to == NodeState.FAILED, is, "is marked as failed and removed from the view",
        "are marked as failed and removed from the view");
    addIf(to == NodeState.LEAVING, is, "is leaving", "are leaving");
    addIf(to == NodeState.LEFT && was.record() != NodeState.FAILED, is, "has left", "have left");
  }

  private void process(Scene.Lane was, Scene.Lane is) {
    if (was.joined() && is.joined()) {
      boolean expired = was.hasLease() && !is.hasLease();
      boolean believes = is.believesPrimary();
      addIf(expired && believes, is, "believes that it is primary, but its lease has expired",
          "believe that they are primary, but their leases have expired");
      addIf(expired && !believes, is, "holds no role: its lease has expired",
          "hold no role: their leases have expired");
      addIf(!was.hasLease() && is.hasLease(), is, "has a lease again", "have leases again");
    }
  }

  private void links() {
    SortedSet<String> was = links(before);
    SortedSet<String> is = links(after);
    addDifference("links cut: ", is, was);
    addDifference("links healed: ", was, is);
  }

  private static SortedSet<String> links(Scene scene) {
    return scene.lanes().stream().flatMap(member -> member.unreachable().stream()
        .filter(other -> other.compareTo(member.node()) > 0).map(other -> member.node() + "-" + other))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void addDifference(String what, SortedSet<String> of, SortedSet<String> without) {
    SortedSet<String> rest = new TreeSet<>(of);
    rest.removeAll(without);
    if (!rest.isEmpty()) {
      sentences.add(what + String.join(" ", rest));
    }
  }

  private void primary() {
    Optional<NodeId> primary = after.primary();
    boolean same = before.term() == after.term() && before.primary().equals(primary);
    if (!same && (primary.isPresent() || before.primary().isPresent())) {
      sentences.add(
          primary.map(node -> node + " is elected primary, term " + after.term()).orElse("there is no primary"));
    }
  }

  private void splitBrain() {
    List<NodeId> acting = after.acting();
    if (acting.size() > 1 && !acting.equals(before.acting())) {
      sentences.add("SPLIT BRAIN: " + names(acting) + " all act as primary, as the marked rows show");
    }
  }

  private void actors() {
    SortedMap<NodeId, SortedMap<String, List<ActorId>>> moved = new TreeMap<>();
    after.actors().forEach((actor, node) -> {
      NodeId from = before.actors().get(actor);
      if (!node.equals(from)) {
        moved.computeIfAbsent(node, _ -> new TreeMap<>()).computeIfAbsent(
            from == null ? "" : ", moved from " + from, _ -> new ArrayList<>()).add(actor);
      }
    });
    moved.forEach((node, groups) -> groups.forEach(
        (from, actors) -> sentences.add(node + " runs " + names(actors) + from)));
    SortedMap<NodeId, List<ActorId>> stopped = before.actors().entrySet().stream()
        .filter(entry -> !after.actors().containsKey(entry.getKey()))
        .collect(Collectors.groupingBy(Map.Entry::getValue, TreeMap::new,
            Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    stopped.forEach((node, actors) -> sentences.add(node + " no longer runs " + names(actors)));
  }

  /** Records a node's change if it happened. The timeline combines nodes with the same change into one sentence. */
  private void addIf(boolean happened, Scene.Lane member, String singular, String plural) {
    if (happened) {
      nodeChanges.computeIfAbsent(plural, _ -> new NodeChange(singular, new ArrayList<>()))
          .nodes().add(member.node());
    }
  }

  private static String names(Collection<?> all) {
    return all.stream().map(Object::toString).collect(Collectors.joining(", "));
  }
}
