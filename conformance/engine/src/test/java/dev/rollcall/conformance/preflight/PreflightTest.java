package dev.rollcall.conformance.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreflightTest {
  private static final Path SPECS = Path.of("src/test/resources/adopting");

  @TempDir
  private Path classes;

  /** Preflight results cached by module, because each takes seconds. */
  private static final Map<String, Preflight> RESULTS = new ConcurrentHashMap<>();

  private static Preflight of(String module) {
    return RESULTS.computeIfAbsent(module,
        name -> Preflight.of(TlcRun.of(SPECS, name, SPECS.resolve(name + ".cfg"))));
  }

  private String compile(String module, String source) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    JavaFileObject file =
        new SimpleJavaFileObject(URI.create("string:///" + module + "Spec.java"), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
          }
        };
    StringWriter errors = new StringWriter();
    compiler.getTask(errors, null, null, List.of("-d", classes.toString(), "-Xlint:all", "-proc:none"), null,
        List.of(file)).call();
    return errors.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"FencedLock", "EvictingCache", "TicketQueue", "Office"})
  @Tag("slow")
  void the_generated_adapter_interface_compiles(String module) throws IOException {
    Preflight preflight = of(module);
    assertThat(preflight.problem()).isEmpty();
    assertThat(preflight.adapter()).as("a class needs no copy method").doesNotContain("SpecState");
    assertThat(compile(module, preflight.adapter())).as(preflight.adapter()).isEmpty();
  }

  @Test
  void the_generated_adapter_annotates_a_method_if_its_name_differs_from_the_action_name() throws IOException {
    Files.write(classes.resolve("Lamp.tla"),
        List.of("---- MODULE Lamp ----", "VARIABLE on", "Press == on' = ~on", "===="));
    Files.write(classes.resolve("Room.tla"), List.of("---- MODULE Room ----", "VARIABLE light",
        "Ceiling == INSTANCE Lamp WITH on <- light", "Init == light = FALSE",
        "burn == light /\\ light' = FALSE", "Next == Ceiling!Press \\/ burn", "===="));
    Path cfg = Files.write(classes.resolve("Room.cfg"), List.of("INIT Init", "NEXT Next"));
    String adapter = Preflight.of(TlcRun.of(classes, "Room", cfg)).adapter();
    assertThat(adapter).contains("value = \"Ceiling!Press\"", "boolean ceiling_Press();", "value = \"burn\"");
    assertThat(compile("Room", adapter)).isEmpty();
  }

  @Test
  void the_preflight_report_lists_the_actions_and_variables_of_a_spec_with_example_values() {
    assertThat(of("FencedLock").text()).contains(
        "FencedLock: 1 initial, ", ", fully explored\n", "Acquire  c = a, b\n", "holder    String ", "  None, a, b\n");
    assertThat(of("TicketQueue").text()).contains("Put     self = p1, p2  several successors: your class chooses\n");
  }

  @Test
  void the_generated_adapter_uses_the_types_and_parameter_sets_of_the_model() {
    assertThat(of("EvictingCache").adapter()).contains(
        "boolean put(@In(\"Keys\") String k, @In(\"Values\") int v);", "  @SpecVariable\n  Value entries();");
    assertThat(of("TicketQueue").adapter()).contains("List<Integer> items();",
        "boolean take(@In(\"Consumers\") String self);");
  }

  @Test
  void the_generated_adapter_copies_action_names_and_parameter_domains_from_the_spec() throws IOException {
    assertThat(adapter("""
        EXTENDS Naturals
        CONSTANT Rooms
        VARIABLES owner, count
        Init == owner = 0 /\\ count = 0
        Book(room, nights, by) == owner' = room /\\ count' = nights
        Clean(rooms) == rooms # {} /\\ count > 0 /\\ owner' = 0 /\\ count' = 0
        open == owner = 0 /\\ owner' = 1 /\\ UNCHANGED count
        Never(room) == owner = 9 /\\ UNCHANGED <<owner, count>>
        Next ==
          \\/ \\E r \\in Rooms, n \\in 1..2, b \\in {"cash", "card"} : Book(r, n, b) \\/ Never(r)
          \\/ \\E s \\in SUBSET Rooms : Clean(s)
          \\/ open
        """))
        .contains(
            "book(@In(\"Rooms\") int room, @In(\"1..2\") int nights, @In(\"{\\\"cash\\\", \\\"card\\\"}\") String by)",
            "clean(@In(\"SUBSET Rooms\") Set<Integer> rooms)", "@SpecAction(value = \"open\", refusal",
            "// Add these actions, which were not sampled: Never\n");
  }

  private String adapter(String definitions) throws IOException {
    Files.writeString(classes.resolve("Hotel.tla"), "---- MODULE Hotel ----\n" + definitions + "====\n");
    Path cfg = Files.writeString(classes.resolve("Hotel.cfg"), "INIT Init\nNEXT Next\nCONSTANT Rooms = {1, 2, 3}\n");
    return Preflight.of(TlcRun.of(classes, "Hotel", cfg)).adapter();
  }

  @Test
  void a_small_model_is_fully_explored_even_if_loading_exceeds_the_time_limit() {
    TlcRun run = TlcRun.of(SPECS, "FencedLock", SPECS.resolve("FencedLock.cfg")).withTimeLimit(Duration.ofNanos(1));
    assertThat(Preflight.of(run).text()).contains(", fully explored\n");
  }

  @Test
  void the_preflight_check_stops_exploring_an_infinite_model_at_the_time_limit() throws IOException {
    Preflight preflight = Preflight.of(counter("n' = n + 1").withTimeLimit(Duration.ofNanos(1)));
    assertThat(preflight.problem()).isEmpty();
    assertThat(preflight.text()).contains(", partly explored\n");
  }

  @Test
  void the_preflight_of_a_spec_with_a_syntax_error_prints_only_that_error() throws IOException {
    assertThat(Preflight.of(counter("n' =" + Character.toString(0xA0) + "n")).text())
        .startsWith("the model has an error: Count.tla, line 5, column 13: syntax error: the character U+00A0")
        .hasLineCount(1);
  }

  private TlcRun counter(String next) throws IOException {
    return TlcRun.of(
        Files.write(classes.resolve("Count.tla"), List.of("---- MODULE Count ----", "EXTENDS Naturals", "VARIABLE n",
            "Init == n = 0", "Next == " + next, "====")),
        Files.write(classes.resolve("Count.cfg"), List.of("INIT Init", "NEXT Next")));
  }

  @Test
  void a_spec_that_contains_only_assume_statements_passes_the_preflight_check() throws IOException {
    Files.writeString(classes.resolve("Sum.tla"), "---- MODULE Sum ----\nEXTENDS Naturals\nASSUME 1 + 1 = 2\n====\n");
    Path cfg = Files.writeString(classes.resolve("Sum.cfg"), "");
    assertThat(Preflight.of(TlcRun.of(classes, "Sum", cfg)).problem()).isEmpty();
  }

  @Test
  void the_spec_sampler_records_no_steps_after_it_is_closed() {
    SpecSampler sampler = new SpecSampler();
    Map<String, Value> vars = Map.of("x", Value.of(0));
    ExplorableSystem system = sampler.start(
        new TraceHeader("Late", "Late", "", "", Map.of(), Map.of(), List.of("x")),
        new TraceState(0, TraceState.INIT, Map.of(), vars));
    sampler.close();
    system.perform("Late", Map.of(), vars);
    assertThat(sampler.actions()).isEmpty();
  }
}
