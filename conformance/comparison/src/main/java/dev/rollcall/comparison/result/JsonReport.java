package dev.rollcall.comparison.result;

import java.util.List;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The results as JSON, with the outcome of every trial. */
public final class JsonReport {
  /** The defaults of Jackson 2 keep properties in declaration order, and write enums by name. */
  public static final JsonMapper JSON =
      JsonMapper.builderWithJackson2Defaults().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private JsonReport() {}

  /** Formats the results as JSON. A missing measurement is {@code null} or an empty array. */
  public static String of(Results results) {
    ObjectNode root = JSON.valueToTree(results.conditions());
    ObjectNode peers = root.putObject("peers");
    for (PeerResult result : results.peers()) {
      ObjectNode peer = peers.putObject(result.peer.toString()).put("store", result.store);
      putTimes(peer.putObject("failoverMillis"), result.failoverMillis);
      putTimes(peer.putObject("handoverMillis"), result.handoverMillis);
      peer.set("pauses", JSON.valueToTree(result.pauses));
      peer.set("idle", JSON.valueToTree(result.idle));
      peer.set("locks", JSON.valueToTree(result.locks));
      peer.set("failures", JSON.valueToTree(result.failures));
    }
    root.set("losses", JSON.valueToTree(MarkdownReport.losses(results)));
    return root.toPrettyString() + "\n";
  }

  private static void putTimes(ObjectNode node, List<Double> millis) {
    node.set("summary", JSON.valueToTree(Statistics.of(millis).orElse(null)));
    node.set("trials", JSON.valueToTree(millis));
  }
}
