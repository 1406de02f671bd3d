package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a run verifies one version of its inputs, whatever happens to their files meanwhile. */
@Tag("slow")
class ModifiedInputsTest extends DoorVerification {
  private static final String LIMIT = "uses[c] < MaxUses";
  private static final String WRONG_LIMIT = "uses[c] <= MaxUses + 0";

  private final List<String> reported = new ArrayList<>();
  private final List<String> stages = new ArrayList<>();

  @BeforeEach
  void shortenTheRun() throws IOException {
    keepOneSpecMutant();
  }

  private Verification verification(Consumer<String> onStage) {
    return verification(onStage, stage -> {});
  }

  private Verification verification(Consumer<String> onStage, Consumer<String> afterStage) {
    return new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)), (stage, jobs) -> {
      // Without cached results, two consecutive stages are shown as "specification".
      if (stages.isEmpty() || !stages.getLast().equals(stage)) {
        stages.add(stage);
      }
      onStage.accept(stage);
      return new Progress() {
        @Override
        public void at(String job, String what) {}

        @Override
        public void done(String job) {}

        @Override
        public void close() {
          afterStage.accept(stage);
        }
      };
    }, reported::add);
  }

  private long attempts() {
    return stages.stream().filter("specification"::equals).count();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void save(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SimulationStage members(Supplier<Optional<String>> failure) {
    return new SimulationStage() {
      @Override
      public String name() {
        return "members";
      }

      @Override
      public Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) {
        Optional<String> found = failure.get();
        return new Result(new Verdict.SimulationRow(name(), found.isEmpty(), 1, 1, 0, "a note"), found);
      }
    };
  }

  @Test
  void an_edit_that_is_set_aside_while_the_jobs_run_is_not_accepted() throws Exception {
    door.replacing("Door.tla", LIMIT, WRONG_LIMIT);
    Verdict verdict = verification(stage -> {
      if (stage.equals("models") && attempts() == 1) {
        door.replacing("Door.tla", WRONG_LIMIT, LIMIT);
      }
    }, stage -> {
      if (stage.equals("models") && attempts() == 1) {
        door.replacing("Door.tla", LIMIT, WRONG_LIMIT);
      }
    }).accept();

    assertThat(verdict.answer().text()).contains("UsesAreLimited is violated");
    assertThat(attempts()).isEqualTo(2);
    assertThat(door.file("claims.json")).doesNotExist();
  }

  @Test
  void a_check_that_sets_an_edit_aside_and_restores_it_neither_passes_nor_is_cached() throws Exception {
    Path module = door.with("Journal.tla", "---- MODULE Journal ----", "Wrong == TRUE", "====").file("Journal.tla");
    String edited = read(module);
    SimulationStage stage = members(() -> {
      if (attempts() > 1) {
        return Optional.of("the journal is rejected");
      }
      save(module, edited.replace("Wrong", "Right"));
      save(module, edited);
      return Optional.empty();
    });

    assertOnlyProblem(verification(_ -> {}).simulating(stage).run(), "the journal is rejected");
    assertOnlyProblem(verification(_ -> {}).simulating(stage).run(), "the journal is rejected");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Door.tla", "Small.cfg", "models.json", "mutants/Acquire.free.mutant",
      "../traces/EachWasInside.itf.json"})
  void a_save_without_a_change_repeats_the_run_and_does_not_fail_it(String name) throws Exception {
    Verdict verdict = verification(stage -> {
      if (stage.equals("coverage") && attempts() == 1) {
        save(door.file(name), read(door.file(name)));
      }
    }).run();

    assertThat(verdict.verified()).isTrue();
    assertThat(reported).isEmpty();
    assertThat(attempts()).isEqualTo(2);
    assertThat(verdict.kept()).contains("Small", "Acquire.free");
  }

  @Test
  void neither_other_files_nor_the_writes_of_accept_repeat_the_run() throws Exception {
    Verdict verdict = verification(stage -> door.with("README.md", stage).with(".Door.tla.swp", stage)).accept();

    assertThat(verdict.verified()).isTrue();
    assertThat(attempts()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"latest.itf.json", "../traces/latest.itf.json"})
  void a_saved_trace_that_no_check_reads_is_no_input(String name) throws Exception {
    Verdict verdict = verification(_ -> {}).simulating(members(() -> {
      save(door.file(name), read(door.file("../traces/EachWasInside.itf.json")));
      return Optional.empty();
    })).run();

    assertThat(door.file(name)).exists();
    assertThat(verdict.verified()).isTrue();
    assertThat(attempts()).isOne();
  }

  @Test
  void a_run_whose_input_is_written_in_every_attempt_fails_after_one_repetition_and_names_the_file() throws Exception {
    Path module = door.file("Door.tla");
    Verdict verdict = verification(stage -> {
      if (stage.equals("claims")) {
        save(module, read(module));
      }
    }).run();

    assertOnlyProblem(verdict, "again when the run was repeated: " + module, "do that before the run");
    assertThat(verdict.answer().text()).doesNotContain("run it again");
    assertThat(attempts()).isEqualTo(2);
  }

  @Test
  void an_edit_ends_the_run_at_the_next_result() throws Exception {
    clearCache();
    Definitions.write(door.directory());
    door.replacing("Door.tla", LIMIT, "MaxUses > uses[c]");
    Verdict verdict = verification(stage -> {
      if (stages.size() == 1) {
        door.replacing("Door.tla", "MaxUses > uses[c]", LIMIT);
      }
    }).run();

    assertOnlyProblem(verdict, "edited during this run", "Modified: " + door.file("Door.tla"));
    assertThat(verdict.answer().text()).doesNotContain("Acquire");
    assertThat(verdict.specMutants()).isEmpty();
    assertThat(verdict.notRun()).contains(new Verdict.NotRun("the rest", "its inputs were modified"));
  }
}
