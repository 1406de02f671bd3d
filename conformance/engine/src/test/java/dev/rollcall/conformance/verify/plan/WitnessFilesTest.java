package dev.rollcall.conformance.verify.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Witnesses;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WitnessFilesTest {
  private static final Manifest.Witness WITNESS =
      new Manifest.Witness("Happens", "s", "M", "M.cfg", Manifest.Kind.state, 1, "It happens.", Map.of());
  private static final Trace TRACE = new Trace(TraceHeader.of("M", "Happens", "TLC", List.of("x")),
      List.of(new TraceState(0, TraceState.INIT, Map.of(), Map.of("x", Value.of(1)))));

  @TempDir
  private Path temp;

  private WitnessFiles files() {
    return new WitnessFiles(temp.resolve("traces"));
  }

  private static Witnesses.Result found(Trace trace) {
    CheckResult result = new CheckResult(SpecInfo.NONE, new Outcome.Passed(), RunStats.none(0), List.of(), "");
    return new Witnesses.Result(WITNESS, Optional.ofNullable(trace), result, List.of());
  }

  @Test
  void a_witness_trace_file_is_named_after_its_scenario_and_contains_the_description_of_the_scenario()
      throws Exception {
    Path file = files().write(WITNESS, TRACE);
    assertThat(file).isEqualTo(temp.resolve("traces/Happens.itf.json"));
    assertThat(file).content().contains("\"story\": \"It happens.\"");
  }

  @Test
  void a_freshly_written_witness_file_is_up_to_date() throws Exception {
    files().write(WITNESS, TRACE);
    assertThat(files().difference(found(TRACE), "rollcall export --witnesses")).isEmpty();
  }

  @Test
  void a_witness_file_without_choices_is_up_to_date_but_one_with_other_choices_is_not() throws Exception {
    Function<Integer, Trace> choosing = k -> new Trace(TRACE.header(), List.of(
        new Nondeterminism(Map.of("k", Value.of(k)), List.of())
            .recordedIn(new TraceState(0, TraceState.INIT, Map.of(), Map.of("x", Value.of(1))))));
    files().write(WITNESS, TRACE);
    assertThat(files().difference(found(choosing.apply(1)), "rollcall export --witnesses")).isEmpty();
    files().write(WITNESS, choosing.apply(2));
    assertThat(files().difference(found(choosing.apply(1)), "rollcall export --witnesses")).isPresent();
  }

  @Test
  void a_missing_witness_file_is_reported() throws Exception {
    assertThat(files().difference(found(TRACE), "rollcall export --witnesses").orElseThrow())
        .contains("Happens.itf.json is missing", "export --witnesses");
  }

  @Test
  void an_extra_blank_line_makes_a_witness_file_outdated() throws Exception {
    Path file = files().write(WITNESS, TRACE);
    Files.writeString(file, Files.readString(file) + "\n");
    assertThat(files().difference(found(TRACE), "rollcall export --witnesses").orElseThrow())
        .contains("Happens.itf.json is not what TLC finds now", "commit it");
  }

  @Test
  void a_changed_description_makes_a_witness_file_outdated() throws Exception {
    Manifest.Witness retold =
        new Manifest.Witness("Happens", "s", "M", "M.cfg", Manifest.Kind.state, 1, "Once upon a time.", Map.of());
    files().write(retold, TRACE);
    assertThat(files().difference(found(TRACE), "rollcall export --witnesses")).isPresent();
  }

  @Test
  void a_witness_trace_file_is_not_checked_if_tlc_cannot_reach_its_scenario() throws Exception {
    assertThat(files().difference(found(null), "rollcall export --witnesses")).isEmpty();
  }

  @Test
  void a_trace_file_is_reported_as_stray_only_if_it_belongs_to_no_declared_witness() throws Exception {
    assertThat(files().strays(List.of(WITNESS))).isEmpty();
    files().write(WITNESS, TRACE);
    Path stray = Files.writeString(temp.resolve("traces/Gone.itf.json"), "{}");
    Files.writeString(temp.resolve("traces/README.md"), "");
    assertThat(files().strays(List.of(WITNESS))).containsExactly(stray);
  }

  @Test
  void a_users_trace_with_the_name_of_a_witness_is_a_stray_and_is_not_replaced() throws Exception {
    Path file = files().write(WITNESS, TRACE);
    String copyOfAnother = Files.readString(file).replace("Happens", "Other");
    Files.writeString(file, copyOfAnother);

    assertThat(files().strays(List.of(WITNESS))).containsExactly(file);
    assertThatThrownBy(() -> files().write(WITNESS, TRACE)).hasMessageContaining("never replaced");
    assertThat(file).hasContent(copyOfAnother);
  }

  @Test
  void a_witness_file_with_merge_conflicts_is_replaced() throws Exception {
    Path file = files().write(WITNESS, TRACE);
    String text = Files.readString(file);
    Files.writeString(file, "<<<<<<< ours\n" + text + "=======\n>>>>>>> theirs\n");

    assertThat(files().write(WITNESS, TRACE)).hasContent(text);
  }
}
