package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.Json;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.BuilderOption;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import dev.rollcall.tools.simulate.schedule.ScheduledAction.Argument;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes schedules as JSON, with one entry per line. Stateless and thread-safe.
 *
 * <pre>{@code
 * {"seed":99,"nodes":3,"votes":1,"probes":true,"lasts":"PT5M","entries":[
 * {"at":"PT4M57.611S","action":"ActivateActor","nodes":["n3"],"actor":"actor2"}
 * ]}
 * }</pre>
 *
 * <p>{@link Schedule} explains these fields. An entry without {@code nodes} applies to all nodes. The optional fields
 * are {@code lease}, {@code failureTimeout}, {@code forgetAfter}, {@code allHostActors}, {@code defaults} and
 * {@code links}. Each link has a {@code roundTrip}, and in {@code readVersion} the additional delay for getting a read
 * version.
 */
public final class ScheduleFile {
  private static final JsonMapper JSON = Json.mapper();
  private static final Duration MAX_TIME = Duration.ofDays(30);

  private ScheduleFile() {}

  /** Thrown for an invalid schedule file. The message names the file, the entry and the remedy. */
  public static final class BadScheduleException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BadScheduleException(String message) {
      super(message);
    }
  }

  public static String write(Schedule schedule) {
    ObjectNode head = JSON.createObjectNode().put("seed", schedule.seed()).put("nodes", schedule.nodes())
        .put("votes", schedule.votes()).put("probes", schedule.probes());
    if (!schedule.config().equals(MembershipConfig.builder().votes(schedule.votes()).build())) {
      head.put("lease", schedule.config().leaseDuration().toString())
          .put("failureTimeout", schedule.config().failureTimeout().toString());
    }
    if (!schedule.links().equals(Schedule.NO_LATENCY)) {
      schedule.links().forEach(link -> head.withArray("links").addObject()
          .put("roundTrip", link.roundTrip().toString()).put("readVersion", link.readVersion().toString()));
    }
    if (!schedule.withDefaults(List.of()).members().equals(Schedule.Members.DEFAULT)) {
      head.put("forgetAfter", schedule.members().forgetAfter().toString())
          .put("allHostActors", schedule.members().allHostActors());
    }
    schedule.members().defaults().forEach(option -> head.withArray("defaults").add(option.toString()));
    head.put("lasts", schedule.lasts().toString());
    StringBuilder text = new StringBuilder(head.toString());
    text.setLength(text.length() - 1);
    text.append(",\"entries\":[");
    String separator = "\n";
    for (Entry entry : schedule.entries()) {
      text.append(separator).append(write(entry));
      separator = ",\n";
    }
    return text.append("\n]}\n").toString();
  }

  private static ObjectNode write(Entry entry) {
    ObjectNode json = JSON.createObjectNode().put("at", entry.at().toString()).put("action", entry.action().toString());
    if (!entry.nodes().isEmpty()) {
      json.set("nodes", array(entry.nodes()));
    }
    if (entry.argument() != null) {
      String name = entry.action().argument().orElseThrow().toString();
      if (entry.argument() instanceof List<?>) {
        json.set(name, array(entry.peers()));
      } else if (entry.argument() instanceof Number number) {
        json.set(name, JSON.valueToTree(number));
      } else {
        json.put(name, entry.argument().toString());
      }
    }
    return json;
  }

  private static ArrayNode array(List<NodeId> nodes) {
    ArrayNode array = JSON.createArrayNode();
    nodes.forEach(node -> array.add(node.value()));
    return array;
  }

  /**
   * Parses a schedule.
   *
   * @param file the file name, for error messages
   * @throws BadScheduleException if the text is malformed, or names an unknown action, node or field
   */
  public static Schedule read(String file, String text) {
    JsonNode json;
    try {
      json = JSON.readTree(text);
    } catch (JacksonException e) {
      throw new BadScheduleException(file + " is not valid JSON: " + Json.problem(e) + " in line "
          + (e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr())));
    }
    Fields head = new Fields(file, json);
    head.onlyHas(Set.of("seed", "nodes", "votes", "probes", "lease", "failureTimeout", "links", "forgetAfter",
        "allHostActors", "defaults", "lasts", "entries"));
    int nodes = head.get("nodes", "a whole number from 1 to 100", n -> (int) Argument.number(n, 1, 100));
    List<Entry> entries = new ArrayList<>();
    for (JsonNode entry : head.get("entries", "a list", list -> Argument.checked(list, list.isArray()))) {
      entries.add(entry(new Fields(file + ", entry " + (entries.size() + 1), entry)));
    }
    long seed = head.get("seed", "a whole number",
        number -> Argument.checked(number, number.isIntegralNumber() && number.canConvertToLong()).longValue());
    boolean probes = flag(head, "probes");
    return new Schedule(seed, nodes, config(file, head, nodes), probes,
        head.get("lasts", "a duration from PT0S to " + MAX_TIME, ScheduleFile::time), entries,
        !json.has("links") ? Schedule.NO_LATENCY
            : head.get("links", "a list of objects with a roundTrip and a readVersion up to P1D", ScheduleFile::links),
        members(head));
  }

  private static boolean flag(Fields head, String name) {
    return head.get(name, "true or false", flag -> Argument.checked(flag, flag.isBoolean()).booleanValue());
  }

  private static Schedule.Members members(Fields head) {
    Duration forgetAfter = !head.json.has("forgetAfter") ? Schedule.Members.DEFAULT.forgetAfter()
        : head.get("forgetAfter", "a duration from PT1S to " + MAX_TIME,
            json -> Argument.duration(json, Duration.ofSeconds(1), MAX_TIME));
    return new Schedule.Members(forgetAfter, head.json.has("allHostActors") && flag(head, "allHostActors"),
        !head.json.has("defaults") ? List.of()
            : head.get("defaults", "a list of some of " + List.of(BuilderOption.values()), ScheduleFile::options));
  }

  private static List<BuilderOption> options(JsonNode list) {
    List<BuilderOption> options = new ArrayList<>();
    Argument.checked(list, list.isArray())
        .forEach(name -> options.add(Argument.constant(name, BuilderOption.values())));
    return options;
  }

  private static List<Latency> links(JsonNode list) {
    List<Latency> links = new ArrayList<>();
    Argument.checked(list, list.isArray() && !list.isEmpty()).forEach(link -> links.add(
        new Latency(time(Argument.checked(link, link.size() == 2).path("roundTrip")), time(link.path("readVersion")))));
    return links;
  }

  private static MembershipConfig config(String file, Fields head, int nodes) {
    MembershipConfig.Builder config = MembershipConfig.builder()
        .votes(head.get("votes", "a whole number from 1 to nodes", n -> (int) Argument.number(n, 1, nodes)));
    if (head.json.has("lease")) {
      config.leaseDuration(head.get("lease", Argument.LEASE.range(), json -> (Duration) Argument.LEASE.read(json)));
    }
    if (head.json.has("failureTimeout")) {
      config.failureTimeout(head.get("failureTimeout", "a duration up to " + MAX_TIME, ScheduleFile::time));
    }
    try {
      return config.build();
    } catch (IllegalArgumentException e) {
      throw new BadScheduleException(file + ": " + e.getMessage());
    }
  }

  private static Entry entry(Fields fields) {
    String names = String.join(", ", Stream.of(ScheduledAction.values()).map(ScheduledAction::toString).toList());
    ScheduledAction action =
        fields.get("action", "one of " + names, name -> Argument.constant(name, ScheduledAction.values()));
    Set<String> known = new TreeSet<>(Set.of("at", "action", "nodes"));
    action.argument().ifPresent(argument -> known.add(argument.toString()));
    fields.onlyHas(known);
    Duration at = fields.get("at", "a duration from PT0S to " + MAX_TIME, ScheduleFile::time);
    List<NodeId> nodes = !fields.json.has("nodes") ? List.of()
        : fields.get("nodes", "a list of nodes from n1 to n999, or no such field for all", Argument::nodes);
    Argument argument = action.argument().orElse(null);
    boolean given = argument != null && (!argument.isOptional() || fields.json.has(argument.toString()));
    return new Entry(at, action, nodes,
        given ? fields.get(argument.toString(), argument.range(), argument::read) : null);
  }

  private static Duration time(JsonNode json) {
    return Argument.duration(json, Duration.ZERO, MAX_TIME);
  }

  /** A JSON object, with its location in the file for error messages. */
  private record Fields(String where, JsonNode json) {
    void onlyHas(Set<String> known) {
      json.propertyNames().forEach(name -> {
        if (!known.contains(name)) {
          throw new BadScheduleException(
              where + " has an unknown field " + name + "; remove it, or use one of " + new TreeSet<>(known));
        }
      });
    }

    <T> T get(String name, String range, Function<JsonNode, T> reader) {
      try {
        return reader.apply(json.path(name));
      } catch (IllegalArgumentException | DateTimeException e) {
        throw new BadScheduleException(
            where + ": " + name + " is " + (json.has(name) ? JSON.writeValueAsString(json.get(name)) : "missing")
                + "; give " + range);
      }
    }
  }
}
