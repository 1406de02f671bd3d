package dev.rollcall.conformance.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecDomain;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.replay.ReplayResult.Conforms;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.trace.ItfOptions;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the replay of traces that Quint and Apalache write. */
class ForeignReplayTest {
  private static final String HEAD = "{\"vars\": [\"lit\", \"hue\"], \"states\": [{\"lit\": false, \"hue\": 0},";

  private static final String OFF = "{\"lit\": false, \"hue\": 0, \"mbt::actionTaken\": \"switchOff\"}";
  private static final String PICKS = "\"colour\": {\"tag\": \"Some\", \"value\": 2}, "
      + "\"room\": {\"tag\": \"Some\", \"value\": 7}, \"warmth\": {\"tag\": \"Some\", \"value\": 1}";

  @TempDir
  private Path folder;

  /** A lamp whose colour is set when it is switched on. */
  @SuppressWarnings("unused") // Driven by its annotations.
  static final class Lamp {
    @SpecVariable
    private boolean lit;
    @SpecVariable
    private int hue;

    @SpecDomain
    private final List<Integer> levels = List.of(1, 2);

    @SpecAction("switchOn")
    void switchOn(@In("Levels") int warmth, @In("Levels") int colour) {
      lit = true;
      hue = warmth * 10 + colour;
    }

    @SpecAction("dim")
    void dim() {
      hue--;
    }

    @SpecAction("switchOff")
    void switchOff() {
      lit = false;
      hue = 0;
    }
  }

  private ReplayResult replay(ItfOptions options, String trace) throws IOException {
    Path file = Files.writeString(folder.resolve("lamp.itf.json"), trace);
    return replay(TraceSource.file(file, options));
  }

  private static ReplayResult replay(TraceSource trace) throws IOException {
    return new Replayer(AnnotatedSystem.forReplay(Lamp::new)).replay(trace, new ActionCoverage());
  }

  private static String on(int hue, String picks) {
    return "{\"lit\": true, \"hue\": " + hue + ", \"mbt::actionTaken\": \"switchOn\", \"mbt::nondetPicks\": {" + picks
        + "}}";
  }

  @Test
  void replay_reads_action_parameters_by_name_from_the_nondeterministic_choices_in_a_quint_trace() throws IOException {
    assertThat(replay(ItfOptions.DEFAULT, HEAD + on(12, PICKS) + "," + OFF + "]}")).isEqualTo(new Conforms(2));
    assertThat(replay(ItfOptions.DEFAULT, HEAD + on(13, PICKS) + "]}")).isInstanceOf(Diverged.class);
    assertThatThrownBy(() -> replay(ItfOptions.DEFAULT, HEAD + on(12, "") + "]}"))
        .isInstanceOf(BadParameterException.class)
        .hasMessageContaining("state 1: action switchOn, parameter \"warmth\": expected a value for it, found nothing");
  }

  @Test
  void an_empty_action_name_gets_the_advice_to_name_the_branch() {
    assertThatThrownBy(() -> replay(ItfOptions.DEFAULT, HEAD + on(12, PICKS).replace("switchOn", "") + "]}"))
        .isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContainingAll("state 1: the action that leads here has an empty name", "Name the branch");
  }

  @Test
  void a_quint_trace_still_replays_after_it_is_read_and_rewritten() throws IOException {
    Path file = Files.writeString(folder.resolve("quint.itf.json"), HEAD + on(12, PICKS) + "]}");
    Path copy = folder.resolve("copy.itf.json");
    try (TraceStream stream = TraceSource.file(file).open()) {
      ItfWriter.write(Trace.read(stream, 1), copy, ItfWriter.Layout.READABLE);
    }
    assertThat(replay(TraceSource.file(copy))).isEqualTo(new Conforms(1));
  }

  @Test
  void replay_throws_if_a_variable_to_compare_is_marked_as_unserializable_in_the_trace() {
    String trace = HEAD + on(12, PICKS).replace("12", "{\"#set\": [{\"#unserializable\": \"Int\"}]}") + "]}";
    assertThatThrownBy(() -> replay(ItfOptions.DEFAULT, trace))
        .isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContaining("lamp.itf.json: state 1: variable hue cannot be compared")
        .hasMessageContaining("(not written: Int)").hasMessageContaining("ItfOptions.ignoring");
  }

  @Test
  void replay_closes_the_loop_of_a_lasso_trace_with_the_action_recorded_at_the_start_of_the_loop() throws IOException {
    String around = HEAD + on(12, PICKS) + "," + OFF + "], \"loop\": ";
    assertThat(replay(ItfOptions.DEFAULT, around + "1}")).isEqualTo(new Conforms(2));
    assertThat(replay(ItfOptions.DEFAULT, around + "0}")).as("the last state is the first again")
        .isEqualTo(new Conforms(2));
  }

  @Test
  void a_lasso_trace_is_rejected_if_no_recorded_action_leads_back_to_the_start_of_its_loop() {
    String dimmed = "{\"lit\": true, \"hue\": %s, \"mbt::actionTaken\": \"dim\"}";
    String open = HEAD + on(12, PICKS) + "," + dimmed.formatted(11) + "," + dimmed.formatted(10) + "], \"loop\": ";
    assertThatThrownBy(() -> replay(ItfOptions.DEFAULT, open + "0}"))
        .isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContaining(
            "state 3: the trace loops back to state 0, but does not name the action that leads there from"
                + " here. Write that state once more");
    assertThatThrownBy(() -> replay(ItfOptions.DEFAULT, open + "2}"))
        .isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContaining("from here, and dim does not lead there. Write");
  }
}
