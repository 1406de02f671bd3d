package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.model.CoveringTraces.Enabled;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoveringTracesTest {
  private record Step(Map<String, Value> from, String step, Map<String, Value> to) {}

  private static CoveringTraces traces;
  private static TlcRun run;
  private static CoveringSuite suite;
  private static TraceHeader header;

  @TempDir
  private Path temp;

  @BeforeAll
  static void exploreTheSpec(@TempDir Path specs) {
    DoorSpec door = DoorSpec.in(specs);
    traces = new CoveringTraces();
    run = TlcRun.of(door.directory(), "Door", door.file("Small.cfg"));
    header = door.small().header(traces.explore(run).spec());
    suite = traces.suite();
  }

  private List<Path> write(Path directory) throws IOException {
    return traces.write(suite, suite.walks(), header, directory, Enabled.ALWAYS);
  }

  private static List<List<TraceState>> read(List<Path> files) throws IOException {
    List<List<TraceState>> all = new ArrayList<>();
    for (Path file : files) {
      try (TraceStream stream = TraceSource.file(file).open()) {
        List<TraceState> states = new ArrayList<>();
        stream.forEachRemaining(states::add);
        all.add(states);
      }
    }
    return all;
  }

  @Test
  void the_generated_traces_contain_every_transition_of_the_model_and_no_others() throws IOException {
    Set<Step> inModel = new HashSet<>();
    Tlc.check(run.withWorkers(1).withTransitions(new TransitionListener() {
      @Override
      public void onInitial(StateHandle state) {}

      @Override
      public void onExpanded(StateHandle from, List<Transition> steps) {
        steps.forEach(step -> inModel.add(new Step(from.values(),
            step.label().step(), step.to().values())));
      }
    }));
    Set<Step> written = new HashSet<>();
    for (List<TraceState> states : read(write(temp.resolve("traces")))) {
      for (int i = 1; i < states.size(); i++) {
        written.add(new Step(states.get(i - 1).vars(), states.get(i).step(), states.get(i).vars()));
      }
    }
    assertThat(inModel).hasSize(24);
    assertThat(written).isEqualTo(inModel);
    assertThat(suite.graph().edges()).isEqualTo(24);
  }

  @Test
  void traces_can_list_the_enabled_steps_in_every_state() throws IOException {
    for (List<TraceState> states : read(write(temp.resolve("traces")))) {
      assertThat(states.get(0).action()).isEqualTo(TraceState.INIT);
      for (int i = 0; i + 1 < states.size(); i++) {
        assertThat(states.get(i).enabled()).isPresent();
        SortedSet<String> enabled = states.get(i).enabled().orElseThrow();
        assertThat(enabled).contains(states.get(i + 1).step());
        boolean free = states.get(i).vars().get("holder").equals(Value.setOf());
        assertThat(enabled).allMatch(step -> step.startsWith(free ? "Acquire" : "Release"));
      }
    }
  }

  @Test
  void traces_can_list_enabled_steps_only_at_the_first_occurrence_of_each_state() throws IOException {
    List<Map<String, Value>> listed = new ArrayList<>();
    Set<Map<String, Value>> met = new HashSet<>();
    for (List<TraceState> states : read(
        traces.write(suite, suite.walks(), header, temp.resolve("traces"), Enabled.ONCE_PER_STATE))) {
      for (TraceState state : states) {
        assertThat(state.enabled().isPresent()).isEqualTo(met.add(state.vars()));
        state.enabled().ifPresent(enabled -> listed.add(state.vars()));
      }
    }
    assertThat(listed).doesNotHaveDuplicates().hasSize(21);
  }

  @Test
  void the_generator_of_covering_traces_rejects_a_model_with_symmetry() {
    Path specs = Path.of("src/test/resources/tlc");
    assertThatThrownBy(() -> new CoveringTraces().explore(TlcRun.of(specs, "Lock", specs.resolve("LockSymmetric.cfg"))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("SYMMETRY");
  }

  @Test
  void writing_traces_replaces_the_earlier_export_and_keeps_other_files() throws IOException {
    Path directory = Files.createDirectories(temp.resolve("traces"));
    write(directory);
    Path note = Files.writeString(directory.resolve("99999.itf.json"), "kept");
    List<Path> files = write(directory);
    assertThat(note).exists();
    try (var inside = Files.list(directory)) {
      assertThat(inside.filter(f -> !f.equals(note))).containsExactlyInAnyOrderElementsOf(files);
    }
  }

  @Test
  void trace_file_names_use_ascii_digits_in_every_locale() throws IOException {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG"));
      assertThat(write(temp.resolve("traces")).get(0)).hasFileName("00000.itf.json");
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void writing_the_traces_twice_produces_identical_files() throws IOException {
    List<Path> first = write(temp.resolve("first/traces"));
    List<Path> second = write(temp.resolve("second/traces"));
    assertThat(second).hasSameSizeAs(first);
    for (int i = 0; i < first.size(); i++) {
      assertThat(second.get(i)).hasSameBinaryContentAs(first.get(i));
    }
  }
}
