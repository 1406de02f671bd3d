package dev.rollcall.tools.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Interprets the JSON of FoundationDB's {@code Database.getClientStatus()}. The field {@code Healthy} is ignored,
 * because it is also true for an unconfigured, saturated or full database. No field tells saturated from full.
 */
final class ClientStatus {
  /** The client learns the cluster's id only after the database has become available. */
  private static final String NO_CLUSTER_ID = "0".repeat(32);

  private final JsonNode status;
  private final boolean isKnownConfigured;

  private ClientStatus(JsonNode status, boolean isKnownConfigured) {
    this.status = status;
    this.isKnownConfigured = isKnownConfigured;
  }

  /** Returns lines that describe the problem and its possible causes; none if the report cannot be parsed. */
  static List<String> explain(String json, boolean isKnownConfigured) {
    try {
      JsonNode report = CommandJson.MAPPER.readTree(json);
      // The multi-version client wraps the report of the library that it uses.
      return new ClientStatus(report.has("DatabaseStatus") ? report.get("DatabaseStatus") : report, isKnownConfigured)
          .explain();
    } catch (JacksonException e) {
      return List.of();
    }
  }

  private List<String> explain() {
    List<String> coordinators = elements("Coordinators").map(each -> each.asString("")).toList();
    if (coordinators.isEmpty()) {
      return List.of();
    }
    Optional<JsonNode> incompatible = elements("Connections").filter(ClientStatus::isIncompatible).findFirst();
    if (incompatible.isPresent()) {
      return List.of("The server at " + address(incompatible.get()) + " has the protocol version "
          + incompatible.get().path("ProtocolVersion").asString("") + ", which is incompatible with this client.",
          "Install the client of the servers' major and minor version.");
    }
    if (addresses(ClientStatus::answers).isEmpty()) {
      return withoutAnswer(coordinators);
    }
    List<String> lines = new ArrayList<>(withAnswer());
    List<String> failed = addresses(ClientStatus::hasFailed);
    if (!failed.isEmpty()) {
      lines.add("The client cannot reach " + String.join(", ", failed) + ". Look there first.");
    }
    return List.copyOf(lines);
  }

  private List<String> withoutAnswer(List<String> coordinators) {
    String where = String.join(", ", coordinators);
    // The report omits the connections to coordinators that are given by host name, so those may well answer.
    if (!addresses(_ -> true).containsAll(coordinators)) {
      return List.of("The client reaches no database through the coordinators at " + where + ".",
          "Check that the servers are running, and that the cluster file and the client's version match theirs.");
    }
    return List.of("The client has no answer from any coordinator: " + where + ".",
        "Check that the servers are running, and that the cluster file and any TLS settings match theirs.");
  }

  private List<String> withAnswer() {
    if (status.path("GrvProxies").isEmpty()) {
      return List.of("A server answers, but the coordinators name no running database.",
          "The cluster file may differ from the servers' own, or too few servers may be running.");
    }
    if (!isKnownConfigured && status.path("ClusterID").asString("").equals(NO_CLUSTER_ID)) {
      return List.of("The cluster answers, but its database is not configured, or not yet available.",
          "After a restart, wait. Only a new cluster needs a command in fdbcli, such as 'configure new single ssd'.");
    }
    return List.of("The client has found a configured database.",
        "If transactions time out, it may be saturated, full or recovering.");
  }

  /** Tests for a protocol version, because a paused server is also reported as connected, but sends none. */
  private static boolean answers(JsonNode connection) {
    return connection.has("ProtocolVersion");
  }

  private static boolean isIncompatible(JsonNode connection) {
    return answers(connection) && !connection.path("Compatible").asBoolean(true);
  }

  private static boolean hasFailed(JsonNode connection) {
    return connection.path("Status").asString("").equals("failed");
  }

  private static String address(JsonNode connection) {
    return connection.path("Address").asString("");
  }

  private List<String> addresses(Predicate<JsonNode> selected) {
    return elements("Connections").filter(selected).map(ClientStatus::address).toList();
  }

  private Stream<JsonNode> elements(String field) {
    return StreamSupport.stream(status.path(field).spliterator(), false);
  }
}
