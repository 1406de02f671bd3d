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

/** Describes the changes between two moments in plain words. */
final class Changes {
  private final Scene before;
  private final Scene after;
  private final Map<String, Happening> happenings = new LinkedHashMap<>();
  private final List<String> told = new ArrayList<>();

  private record Happening(String ofOne, List<NodeId> nodes) {}

  private Changes(Scene before, Scene after) {
    this.before = before;
    this.after = after;
  }

  /** Returns a sentence each; none if nothing happened that is worth one. */
  static List<String> between(Scene before, Scene after) {
    Changes changes = new Changes(before, after);
    for (int i = 0; i < after.lanes().size(); i++) {
      Scene.Lane was = before.lanes().get(i);
      Scene.Lane is = after.lanes().get(i);
      changes.weather(was, is);
      changes.record(was, is);
      changes.process(was, is);
    }
    changes.happenings.forEach((ofMany, happening) -> changes.told.add(names(happening.nodes()) + " "
        + (happening.nodes().size() == 1 ? happening.ofOne() : ofMany)));
    changes.links();
    changes.office();
    changes.splitBrain();
    changes.actors();
    return changes.told;
  }

  private void weather(Scene.Lane was, Scene.Lane is) {
    boolean up = is.up();
    tell(was.up() && !up, is, "is killed", "are killed");
    tell(!was.up() && up, is, "is started", "are started");
    tell(!was.paused() && is.paused(), is, "is paused", "are paused");
    tell(was.paused() && !is.paused() && up, is, "resumes", "resume");
    tell(!was.cut() && is.cut(), is, "cannot reach the store", "cannot reach the store");
    tell(was.cut() && !is.cut() && up, is, "reaches the store again", "reach the store again");
  }

  private void record(Scene.Lane was, Scene.Lane is) {
    SortedSet<NodeId> voters = new TreeSet<>(is.suspectedBy());
    voters.removeAll(was.suspectedBy());
    String by = " suspected by " + names(voters);
    tell(!voters.isEmpty(), is, "is" + by, "are" + by);
    NodeState to = is.record();
    if (was.record() == to && was.incarnation() == is.incarnation()) {
      return;
    }
    tell(was.record() == NodeState.FAILED && to != NodeState.FAILED, is,
        "learns that it was marked as failed, and resets", "learn that they were marked as failed, and reset");
    tell(to == NodeState.JOINING, is, "asks to join", "ask to join");
    tell(to == NodeState.ACTIVE, is, "is a member, incarnation " + is.incarnation(), "are members");
    tell(to == NodeState.FAILED, is, "is marked as failed and removed from the view",
        "are marked as failed and removed from the view");
    tell(to == NodeState.LEAVING, is, "is leaving", "are leaving");
    tell(to == NodeState.LEFT && was.record() != NodeState.FAILED, is, "has left", "have left");
  }

  private void process(Scene.Lane was, Scene.Lane is) {
    if (was.joined() && is.joined()) {
      boolean over = was.hasLease() && !is.hasLease();
      boolean believes = is.believesPrimary();
      tell(over && believes, is, "believes that it is primary, but its lease has expired",
          "believe that they are primary, but their leases have expired");
      tell(over && !believes, is, "holds no role: its lease has expired", "hold no role: their leases have expired");
      tell(!was.hasLease() && is.hasLease(), is, "has a lease again", "have leases again");
    }
  }

  private void links() {
    SortedSet<String> was = links(before);
    SortedSet<String> is = links(after);
    tell("links cut: ", is, was);
    tell("links healed: ", was, is);
  }

  private static SortedSet<String> links(Scene scene) {
    return scene.lanes().stream().flatMap(member -> member.lost().stream()
        .filter(other -> other.compareTo(member.node()) > 0).map(other -> member.node() + "-" + other))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void tell(String what, SortedSet<String> of, SortedSet<String> without) {
    SortedSet<String> rest = new TreeSet<>(of);
    rest.removeAll(without);
    if (!rest.isEmpty()) {
      told.add(what + String.join(" ", rest));
    }
  }

  private void office() {
    Optional<NodeId> primary = after.primary();
    boolean same = before.term() == after.term() && before.primary().equals(primary);
    if (!same && (primary.isPresent() || before.primary().isPresent())) {
      told.add(primary.map(node -> node + " is elected primary, term " + after.term()).orElse("there is no primary"));
    }
  }

  private void splitBrain() {
    List<NodeId> acting = after.acting();
    if (acting.size() > 1 && !acting.equals(before.acting())) {
      told.add("SPLIT BRAIN: " + names(acting) + " all act as primary, as the marked rows show");
    }
  }

  private void actors() {
    SortedMap<NodeId, SortedMap<String, List<ActorId>>> moved = new TreeMap<>();
    after.actors().forEach((actor, node) -> {
      NodeId from = before.actors().get(actor);
      if (!node.equals(from)) {
        moved.computeIfAbsent(node, any -> new TreeMap<>()).computeIfAbsent(
            from == null ? "" : ", moved from " + from, any -> new ArrayList<>()).add(actor);
      }
    });
    moved.forEach((node, groups) -> groups.forEach(
        (from, actors) -> told.add(node + " runs " + names(actors) + from)));
    SortedMap<NodeId, List<ActorId>> stopped = before.actors().entrySet().stream()
        .filter(entry -> !after.actors().containsKey(entry.getKey()))
        .collect(Collectors.groupingBy(Map.Entry::getValue, TreeMap::new,
            Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    stopped.forEach((node, actors) -> told.add(node + " no longer runs " + names(actors)));
  }

  /** Tells the same of several nodes in one sentence. */
  private void tell(boolean happened, Scene.Lane member, String ofOne, String ofMany) {
    if (happened) {
      happenings.computeIfAbsent(ofMany, any -> new Happening(ofOne, new ArrayList<>())).nodes().add(member.node());
    }
  }

  private static String names(Collection<?> all) {
    return all.stream().map(Object::toString).collect(Collectors.joining(", "));
  }
}
