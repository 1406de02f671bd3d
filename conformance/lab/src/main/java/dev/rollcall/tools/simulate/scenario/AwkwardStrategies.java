package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Deterministic placement strategies that may never be content with where the actors are. */
final class AwkwardStrategies {
  /** Sends every actor around the ring of hosts. */
  static final PlacementStrategy NEXT_HOST = forEachActor(AwkwardStrategies::nextHost);

  /** Collects all actors on two hosts, which then send them to each other. */
  static final PlacementStrategy FULLEST_OTHER_HOST = forEachActor((candidate, loads) -> loads.keySet().stream()
      .filter(node -> !node.equals(candidate.from().node())).max(Comparator.comparing(loads::get))
      .orElseGet(loads::firstKey));

  /** Keeps and sheds the same actor in turn, because each move changes the answer. */
  static final PlacementStrategy BY_PARITY_OF_LOAD = forEachActor((candidate, loads) -> {
    NodeId next = nextHost(candidate, loads);
    return (loads.get(next) + candidate.actor().value().hashCode()) % 2 == 0 ? next : candidate.from().node();
  });

  private AwkwardStrategies() {}

  /** What an arbitrary strategy's answer depends on, besides the actor. */
  enum Input {
    HOST, LOADS, WHOLE_CALL
  }

  static PlacementStrategy forEachActor(BiFunction<MigrationCandidate, SortedMap<NodeId, Long>, NodeId> choice) {
    return (candidates, loads) -> loads.isEmpty() ? Map.of()
        : candidates.stream().collect(Collectors.toMap(MigrationCandidate::actor, each -> choice.apply(each, loads)));
  }

  private static NodeId nextHost(MigrationCandidate candidate, SortedMap<NodeId, Long> loads) {
    return loads.keySet().stream().filter(node -> node.compareTo(candidate.from().node()) > 0).findFirst()
        .orElseGet(loads::firstKey);
  }

  /** Returns a function that the seed selects. It mostly chooses a host, but also declines actors in each way. */
  static PlacementStrategy arbitrary(long seed, Input input) {
    return (candidates, loads) -> {
      List<NodeId> hosts = List.copyOf(loads.keySet());
      Map<ActorId, NodeId> chosen = new TreeMap<>();
      for (MigrationCandidate candidate : candidates) {
        Object seen = switch (input) {
          case HOST -> candidate.from();
          case LOADS -> loads;
          case WHOLE_CALL -> List.of(candidates, loads);
        };
        SplittableRandom hash = new SplittableRandom((seed + " " + candidate.actor() + " " + seen).hashCode());
        switch (hash.nextInt(20)) {
          case 0 -> throw new IllegalStateException("thrown by the scenario");
          case 1 -> chosen.put(candidate.actor(), NodeId.of("unknown"));
          case 2 -> {
            // The actor is omitted.
          }
          default -> chosen.put(candidate.actor(), hosts.get(hash.nextInt(hosts.size())));
        }
      }
      return chosen;
    };
  }
}
