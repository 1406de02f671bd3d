package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountsTest {
  @Test
  void states_transitions_and_depth_are_counted() {
    RunStats stats = Tlc.check(Specs.lock("Passes")).stats();
    assertThat(stats.distinct()).isEqualTo(21);
    assertThat(stats.initial()).isEqualTo(1);
    assertThat(stats.transitions()).isEqualTo(24);
    assertThat(stats.generated()).isEqualTo(25);
    assertThat(stats.depth()).isEqualTo(9);
  }

  @Test
  void symmetry_reduces_the_states() {
    assertThat(Tlc.check(Specs.lock("Three")).stats().distinct()).isEqualTo(208);
    assertThat(Tlc.check(Specs.lock("Symmetric")).stats().distinct()).isEqualTo(50);
  }

  @Test
  void coverage_lists_every_action_including_those_never_taken() {
    CheckResult result = Tlc.check(Specs.lock("Passes").withWorkers(2));
    assertThat(result.coverage())
        .containsExactly(
            new ActionCount("Acquire", 12, 12, false),
            new ActionCount("Release", 12, 8, false),
            new ActionCount("Steal", 0, 0, false));
    assertThat(result.neverTaken()).containsExactly("Steal");
    assertThat(result.coverage()).noneMatch(ActionCount::anonymous);
  }

  @Test
  void an_unnamed_action_is_detected() {
    assertThat(Tlc.check(Specs.counter("Anonymous")).coverage()).anyMatch(ActionCount::anonymous);
  }

  @Test
  void coverage_counts_self_loops_but_not_steps_excluded_by_a_constraint() {
    CheckResult result = Tlc.check(Specs.counter("Constrained"));
    assertThat(result.coverage())
        .containsExactly(
            new ActionCount("Increment", 2, 2, false),
            new ActionCount("Reset", 0, 0, false),
            new ActionCount("Idle", 3, 0, false));
    assertThat(result.stats().generated()).isEqualTo(7);
  }

  @Test
  void a_module_in_the_overlay_directory_replaces_the_original(@TempDir Path overlay)
      throws Exception {
    String original = Files.readString(Specs.DIRECTORY.resolve("Lock.tla"));
    Files.writeString(overlay.resolve("Lock.tla"), original.replace("holder = Free /\\ uses[c]", "uses[c]"));
    TlcRun mutant = Specs.lock("Passes").withOverlay(overlay);
    assertThat(Tlc.check(mutant).passed()).isTrue();
    Files.writeString(
        overlay.resolve("Lock.tla"),
        original.replace("holder = Free /\\ uses[c]", "uses[c]").replace("holder' = {c}",
            "holder' = holder \\cup {c}"));
    assertThat(Specs.violated(Tlc.check(mutant)).property()).isEqualTo("MutualExclusion");
  }

  @Test
  void a_run_prints_nothing_and_leaves_no_files_in_the_spec_directory() throws Exception {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream capture = new PrintStream(printed, true, StandardCharsets.UTF_8);
    List<Path> before = files();
    String raw;
    try {
      System.setOut(capture);
      System.setErr(capture);
      Tlc.check(Specs.lock("TemporalViolated"));
      Tlc.check(Specs.run("Unparsable", "InitNext"));
      raw = Tlc.check(Specs.lock("Passes")).rawOutput();
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
    assertThat(printed.toString(StandardCharsets.UTF_8)).isEmpty();
    assertThat(files()).isEqualTo(before);
    assertThat(raw).contains("Model checking completed");
  }

  private static List<Path> files() throws Exception {
    try (var files = Files.list(Specs.DIRECTORY)) {
      return files.sorted().toList();
    }
  }
}
