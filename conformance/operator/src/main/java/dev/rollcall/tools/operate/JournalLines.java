package dev.rollcall.tools.operate;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.EntryKind;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.PrimaryRecord.Holder;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.cli.CommandJson;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Converts journal events to and from JSON lines, which are ASCII in every locale. {@code docs/formats.md}
 * lists the fields. Thread-safe.
 */
public final class JournalLines {
  /** Also accepts timestamps that other tools have rewritten: a space for the T, or an offset without a colon. */
  private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().parseCaseInsensitive()
      .append(DateTimeFormatter.ISO_LOCAL_DATE).appendPattern("['T'][' ']").append(DateTimeFormatter.ISO_LOCAL_TIME)
      .appendPattern("[' '][XXX][XX][X]").toFormatter(Locale.ROOT);

  private JournalLines() {}

  /** Formats an event as JSON, without a line terminator. */
  public static String line(JournalEntry entry) {
    JournalEvent event = entry.event();
    return JsonLine.of(JsonLine.object("versionstamp", text(entry.versionstamp()),
        "time", Instant.ofEpochMilli(event.millis()).toString(), "action", event.action(),
        "node", event.node().value(), "incarnationBefore", event.incarnationBefore(),
        "incarnation", event.incarnation(), "target", event.target().map(NodeId::value),
        "changes", event.changes().stream().map(JournalLines::fields).toList()));
  }

  /** Formats a snapshot as JSON, without a line terminator. */
  public static String line(JournalSnapshot snapshot) {
    return JsonLine.of(JsonLine.object(
        "versionstamp",
        Optional.of(snapshot.after()).filter(after -> !after.equals(Versionstamp.NONE)).map(JournalLines::text),
        "latestIncarnation", snapshot.latestIncarnation(),
        "snapshot", snapshot.changes().stream().map(JournalLines::fields).toList()));
  }

  private static Map<String, Object> fields(Change change) {
    return switch (change) {
      case Change.OfRecord of -> {
        Optional<NodeRecord> record = of.record();
        yield JsonLine.object("kind", "record", "node", of.node().value(),
            "state", record.map(NodeRecord::state).orElse(NodeState.LEFT).specName(),
            "incarnation", record.map(NodeRecord::incarnation), "address", record.map(NodeRecord::address),
            "leaseDuration", record.flatMap(NodeRecord::leaseDuration).map(Duration::toString),
            "tags", record.map(known -> known.tags().values()));
      }
      case Change.OfHeartbeat of ->
          JsonLine.object("kind", of.heartbeat().isPresent() ? "heartbeat" : "withdrawal",
              "node", of.node().value(), "incarnation", of.heartbeat().map(Heartbeat::incarnation),
              "counter", of.heartbeat().map(Heartbeat::counter));
      case Change.OfSuspicion of -> {
        Suspicion suspicion = of.suspicion();
        yield JsonLine.object("kind", "suspicion", "target", of.target().value(), "voter", of.voter().value(),
            "voterIncarnation", suspicion.voterIncarnation(), "seenIncarnation", suspicion.seen().incarnation(),
            "seenCounter", suspicion.seen().counter());
      }
      case Change.OfView of -> JsonLine.object("kind", "view", "number", of.number());
      case Change.OfPrimary of -> {
        Optional<Holder> holder = of.primary().holder();
        yield JsonLine.object("kind", "primary", "term", of.primary().term(),
            "holder", holder.map(primary -> primary.node().value()), "incarnation", holder.map(Holder::incarnation));
      }
      case Change.OfForgotten of ->
          JsonLine.object("kind", "forgotten", "actor", of.actor().value(), "epochFloor", of.epochFloor());
      case Change.OfEntry<?> of ->
          JsonLine.object("kind", "entry", "key", of.path(),
              "value", of.encoded().map(value -> HexFormat.of().formatHex(value.toByteArray())));
      case Change.OfElection of -> JsonLine.object("kind", "election", "change", fields(of.change()));
      case Change.OfPlacement of -> {
        Optional<ActorHost> host = of.placement().host();
        yield JsonLine.object("kind", "placement", "actor", of.actor().value(), "epoch", of.placement().epoch(),
            "host", host.map(process -> process.node().value()), "incarnation", host.map(ActorHost::incarnation),
            "arriving", host.map(process -> of.arriving()));
      }
    };
  }

  /**
   * Parses a snapshot line; returns empty if the line is not a snapshot.
   *
   * @throws IllegalArgumentException if the line is malformed
   */
  public static Optional<JournalSnapshot> snapshot(String line) {
    JsonNode object = parse(line);
    return optional(object, "snapshot", () -> new JournalSnapshot(
        optional(object, "versionstamp", () -> versionstamp(object.path("versionstamp").asString("")))
            .orElse(Versionstamp.NONE),
        object.path("latestIncarnation").asLong(0), changes(object, "snapshot")));
  }

  /**
   * Parses an event line. The format omits a primary's election time, which is therefore 0.
   *
   * @throws IllegalArgumentException if the line is malformed
   */
  public static JournalEntry entry(String line) {
    return entry(parse(line));
  }

  /** Formats a versionstamp as 20 hexadecimal digits, which preserves the sort order. */
  public static String text(Versionstamp versionstamp) {
    return HexFormat.of().formatHex(versionstamp.toBytes().toByteArray());
  }

  /**
   * Parses a versionstamp from 20 hexadecimal digits.
   *
   * @throws IllegalArgumentException if the text is not a valid versionstamp
   */
  public static Versionstamp versionstamp(String text) {
    byte[] bytes = HexFormat.of().parseHex(text);
    if (bytes.length != Versionstamp.LENGTH || bytes[0] < 0) {
      throw new IllegalArgumentException("a versionstamp has 20 hexadecimal digits, of which the first is below 8");
    }
    return Versionstamp.at(Bytes.of(bytes), 0);
  }

  private static JsonNode parse(String line) {
    try {
      JsonNode object = CommandJson.MAPPER.readTree(line);
      if (object != null && object.isObject()) {
        return object;
      }
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not JSON: " + CommandJson.problem(e), e);
    }
    throw new IllegalArgumentException("not a JSON object");
  }

  private static JournalEntry entry(JsonNode line) {
    long millis;
    try {
      millis = TIME.parse(text(line, "time"), Instant::from).toEpochMilli();
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("\"time\" is not a time with an offset, such as 2026-01-02T03:04:05Z: "
          + e.getParsedString(), e);
    }
    return new JournalEntry(versionstamp(text(line, "versionstamp")), new JournalEvent(millis,
        text(line, "action"), NodeId.of(text(line, "node")), number(line, "incarnationBefore"),
        number(line, "incarnation"), optional(line, "target", () -> NodeId.of(text(line, "target"))),
        changes(line, "changes")));
  }

  private static List<Change> changes(JsonNode line, String field) {
    return StreamSupport.stream(checked(line, field, JsonNode::isArray, "an array").spliterator(), false)
        .map(JournalLines::change).toList();
  }

  private static Change change(JsonNode change) {
    String kind = text(change, "kind");
    return switch (kind) {
      case "record" -> new Change.OfRecord(NodeId.of(text(change, "node")), record(change));
      case "withdrawal" -> new Change.OfHeartbeat(NodeId.of(text(change, "node")), Optional.empty());
      case "heartbeat" -> new Change.OfHeartbeat(NodeId.of(text(change, "node")),
          Optional.of(new Heartbeat(number(change, "incarnation"), number(change, "counter"))));
      case "suspicion" -> new Change.OfSuspicion(NodeId.of(text(change, "target")), NodeId.of(text(change, "voter")),
          new Suspicion(number(change, "voterIncarnation"),
              new Heartbeat(number(change, "seenIncarnation"), number(change, "seenCounter"))));
      case "view" -> new Change.OfView(number(change, "number"));
      case "primary" -> new Change.OfPrimary(new PrimaryRecord(number(change, "term"), optional(change, "holder",
          () -> new Holder(NodeId.of(text(change, "holder")), number(change, "incarnation"), 0))));
      case "placement" -> new Change.OfPlacement(ActorId.of(text(change, "actor")),
          new PlacementRecord(number(change, "epoch"), optional(change, "host",
              () -> new ActorHost(NodeId.of(text(change, "host")), number(change, "incarnation")))),
          change.path("arriving").asBoolean(false));
      case "forgotten" -> new Change.OfForgotten(ActorId.of(text(change, "actor")), number(change, "epochFloor"));
      case "election" ->
          new Change.OfElection(change(checked(change, "change", JsonNode::isObject, "an object")));
      case "entry" -> changeOfEntry(change);
      default -> throw unknownKind("change", kind);
    };
  }

  private static Change changeOfEntry(JsonNode change) {
    String key = text(change, "key");
    String[] path = key.split("/", -1);
    EntryKind<?> kind = Kinds.entryNamed(path[0]);
    if (kind == null) {
      throw unknownKind("entry", path[0]);
    }
    try {
      return kind.change(Bytes.utf8(key), Arrays.stream(path).skip(1).map(NodeId::of).toList(),
          optional(change, "value", () -> Bytes.of(HexFormat.of().parseHex(text(change, "value")))));
    } catch (DamagedValueException e) {
      throw new IllegalArgumentException("\"value\" of " + key + ": " + e.problem(), e);
    }
  }

  private static IllegalArgumentException unknownKind(String of, String kind) {
    return new IllegalArgumentException(
        "unknown kind of " + of + " \"" + kind + "\"; if a newer release wrote the journal, read it with that release");
  }

  private static Optional<NodeRecord> record(JsonNode change) {
    String name = text(change, "state");
    NodeState state = Arrays.stream(NodeState.values()).filter(each -> each.specName().equals(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown node state \"" + name + "\""));
    if (state == NodeState.LEFT) {
      return Optional.empty();
    }
    Map<String, String> tags = new TreeMap<>();
    change.path("tags").properties()
        .forEach(tag -> tags.put(tag.getKey(), tag.getValue().isNull() ? "null" : tag.getValue().asString("")));
    return Optional.of(new NodeRecord(state, number(change, "incarnation"), text(change, "address"),
        optional(change, "leaseDuration", () -> Duration.parse(text(change, "leaseDuration"))),
        Tags.of(tags)));
  }

  private static <T> Optional<T> optional(JsonNode object, String field, Supplier<T> value) {
    return object.has(field) ? Optional.of(value.get()) : Optional.empty();
  }

  private static String text(JsonNode object, String field) {
    return checked(object, field, JsonNode::isString, "a string").stringValue();
  }

  private static long number(JsonNode object, String field) {
    return checked(object, field,
        value -> value.isIntegralNumber() && value.canConvertToLong() && value.longValue() >= 0,
        "a non-negative integer").longValue();
  }

  private static JsonNode checked(JsonNode object, String field, Predicate<JsonNode> fits, String expected) {
    if (!fits.test(object.path(field))) {
      throw new IllegalArgumentException("\"" + field + "\" is missing, or is not " + expected);
    }
    return object.get(field);
  }
}
