package dev.rollcall.tools.accept;

import dev.rollcall.ActorHost;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.KeyRange;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Names a key with each node id replaced by the node's role in the step, as in {@code suspicions/target/self}. */
final class KeyRoles {
  private final SimulatedCluster cluster;
  private final NodeId self;
  private final Map<String, Value> params;

  /** @param cluster the cluster in the state before the step */
  KeyRoles(SimulatedCluster cluster, NodeId self, ActionInstance step) {
    this.cluster = cluster;
    this.self = self;
    this.params = step.params();
  }

  String name(KeyRange range) {
    if (cluster.keys().changes().contains(range.begin())) {
      return "changes/*";
    }
    List<String> parts = List.of(Keys.describe(range.begin()).replaceFirst("cluster/[^/]*/", "").split("/", -1));
    String kind = parts.get(0);
    List<String> name = new ArrayList<>(List.of(kind));
    for (String part : parts.subList(1, parts.size())) {
      if (!part.matches("\\d+")) {
        name.add(role(kind, part));
      } else if (name.size() == 1) {
        name.add("time");
      } else if (Long.parseLong(part) == ActorHost.RELEASED) {
        // Any other incarnation is part of the role of its node.
        name.add(part);
      }
    }
    return String.join("/", name) + (range.equals(KeyRange.single(range.begin())) ? "" : "/*");
  }

  private String role(String kind, String part) {
    NodeId node = NodeId.of(part);
    if (!cluster.nodes().contains(node)) {
      return "actor";
    } else if (node.equals(self)) {
      return "self";
    } else if (isTarget(Value.of(part))) {
      return "target";
    }
    boolean isSuspected = !cluster.stored().getRange(cluster.keys().suspicions(node)).isEmpty();
    return kind.equals("heartbeats") && isSuspected ? "suspected" : "other";
  }

  /** Returns whether the step is about this node, or moves an actor to it. */
  private boolean isTarget(Value node) {
    return node.equals(params.get("t"))
        || (params.containsKey("moves") && params.get("moves").asFunction().containsValue(node));
  }
}
