package dev.rollcall.conformance.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Json;
import dev.rollcall.conformance.trace.OutputFiles;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A self-contained HTML page that plays traces of any spec and can show a run's verdict. Not thread-safe. */
public final class ReportPage {
  /** Text of the template that tells a page from a user's file. */
  private static final String MARK = "<noscript>This page draws its contents";
  private static final JsonMapper JSON = Json.mapper();
  private static final List<String> SCRIPTS =
      List.of("player.js", "graph.js", "layout.js", "overview.js", "failure.js", "report.js");

  /** The appearance of a timeline track: normal, highlighted, or marked as an environment fault. */
  public enum Style {
    plain, strong, fault
  }

  /**
   * A track: how the trace player draws one variable on its timeline. If fewer than two tracks apply to a trace, all of
   * the trace's variables are drawn.
   *
   * @param variable the variable's name; for a function f, each f[x] is drawn in the timeline lane of x
   * @param label the display name
   * @param rest a value to leave blank, in addition to FALSE, 0, None and empty collections
   */
  public record Track(String variable, String label, Style style, String rest) {
    public Track(String variable, String label, Style style) {
      this(variable, label, style, "");
    }
  }

  /**
   * A property that the HTML report shows first, with its evidence. If a model checks this property, the adapter must
   * also assert it on the implementation, because the report claims that it was asserted in every state of that model.
   *
   * @param property its name in the spec
   * @param statement what it guarantees, in one sentence
   */
  public record Guarantee(String property, String statement) {}

  /**
   * A conjunct of a guard, with the values that decide it.
   *
   * @param formula the source text of the conjunct
   * @param module the module that contains it
   * @param line its line number, 1-based
   * @param values the values of its operands
   */
  public record Guard(String formula, String module, int line, Map<String, String> values) {}

  /** An excerpt of a TLA+ module that starts at the given 1-based line. */
  public record Excerpt(String module, int line, String text) {}

  /**
   * Information shown with a trace, in addition to the notes in its header.
   *
   * @param group the heading under which the trace is listed
   * @param guards why the spec forbids the step that was tried at the end of the trace
   * @param changedGuards the edited guards that allow the last step of a counterexample
   * @param definitions the TLA+ definitions of that step
   * @param remarks sentences that a reader needs to understand the trace's names
   */
  public record Comment(
      String group, List<Guard> guards, List<Guard> changedGuards, List<Excerpt> definitions, List<String> remarks) {
    public Comment {
      guards = List.copyOf(guards);
      changedGuards = List.copyOf(changedGuards);
      definitions = List.copyOf(definitions);
      remarks = List.copyOf(remarks);
    }

    public Comment(String group) {
      this(group, List.of(), List.of(), List.of(), List.of());
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Played(
      String name, Map<String, String> notes, Comment comment, JsonNode states, List<int[]> edges) {}

  private final ObjectNode data = JSON.createObjectNode();
  private final List<Played> traces = new ArrayList<>();
  private final List<JsonNode> graphs = new ArrayList<>();

  /** @param tracks the variables to draw on the timeline of a trace, in drawing order */
  public ReportPage(List<Track> tracks) {
    put("tracks", tracks);
  }

  /** Serializes a value with Jackson, and exposes it to the page's scripts as a field of {@code data}. */
  public void put(String name, Object value) {
    data.set(name, JSON.valueToTree(value));
  }

  public void add(String name, Trace trace, Comment comment) throws IOException {
    traces.add(new Played(name, trace.header().notes(), comment, states(trace, i -> i - 1), null));
  }

  /**
   * Converts a state graph to the page's JSON format.
   *
   * @param states all states, each with the step that discovered it
   * @param before maps a state's index to its predecessor's index, which is negative for initial states
   * @param edges pairs of source and target indexes
   */
  public static JsonNode graph(String name, Trace states, IntUnaryOperator before, List<int[]> edges)
      throws IOException {
    return JSON.valueToTree(new Played(name, Map.of(), new Comment(""), states(states, before), edges));
  }

  /** Adds a {@link #graph}; one without states is left out. */
  public void addGraph(JsonNode graph) {
    if (!graph.isEmpty()) {
      graphs.add(graph);
    }
  }

  /** Delta-encodes the states: each holds only the variables that changed since its predecessor. */
  private static JsonNode states(Trace trace, IntUnaryOperator before) throws IOException {
    JsonNode written =
        Json.call(() -> JSON.readTree(ItfWriter.toString(trace, ItfWriter.Layout.COMPACT))).get("states");
    ArrayNode states = JSON.createArrayNode();
    for (TraceState state : trace.states()) {
      int from = before.applyAsInt(state.index());
      ObjectNode vars = JSON.createObjectNode();
      for (String name : trace.header().vars()) {
        JsonNode value = written.get(state.index()).get(name);
        if (from < 0 || !value.equals(written.get(from).get(name))) {
          vars.set(name, value);
        }
      }
      states.addObject().put("from", from).put("step", state.step()).set("vars", vars);
    }
    return states;
  }

  /** Writes the page, replacing an older one. */
  public void write(Path file) throws IOException {
    put("traces", traces);
    put("graphs", graphs);
    // Escape "<", so that no value can close the enclosing script element.
    String json = Json.call(() -> JSON.writeValueAsString(data)).replace("<", "\\u003c");
    StringBuilder script = new StringBuilder();
    for (String name : SCRIPTS) {
      script.append(resource(name));
    }
    String page = resource("report.html").replace("/*style*/", resource("report.css"))
        .replace("/*script*/", script.toString())
        .replace("/*data*/", json);
    Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
    OutputFiles.requireReplaceable(file, MARK);
    Files.writeString(file, page);
  }

  /** Deletes the page that an earlier run wrote to this file, if there is one. */
  public static void delete(Path file) throws IOException {
    OutputFiles.requireReplaceable(file, MARK);
    Files.deleteIfExists(file);
  }

  private static String resource(String name) throws IOException {
    try (InputStream file = ReportPage.class.getResourceAsStream(name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
