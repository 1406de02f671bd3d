package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an outdated translation of a PlusCal algorithm is refused, and that a wrong checksum alone is not. */
class PlusCalTranslationTest {
  private static final String OUTDATED = "TLC would check an outdated algorithm";

  @TempDir
  private Path temp;

  private TlcRun door(UnaryOperator<String> edit) throws IOException {
    String original = Files.readString(Specs.DIRECTORY.resolve("Door.tla"));
    String edited = edit.apply(original);
    assertThat(edited).isNotEqualTo(original);
    return TlcRun.of(Files.writeString(temp.resolve("Door.tla"), edited),
        Files.writeString(temp.resolve("Door.cfg"), "SPECIFICATION Spec"));
  }

  private static String withoutGuard(String module) {
    return module.replace("await inside = 0; ", "");
  }

  private static String editedByHand(String module) {
    return module.replace("Init == ", "Alone == inside <= 1\nInit == ");
  }

  /** Other versions compute another checksum of the algorithm, and declare the variables in another order. */
  private static String byOtherTranslator(String module) {
    String reordered = module.replace("inside, pc", "pc, inside");
    String translation = reordered.substring(reordered.indexOf("VARIABLES"), reordered.indexOf("\\* END"));
    CRC32 sum = new CRC32();
    sum.update(translation.replace("\n", "").getBytes(StandardCharsets.UTF_8));
    return reordered.replaceFirst("\"\\w+\"(.*)\"\\w+\"", "\"1\"$1\"" + Long.toHexString(sum.getValue()) + "\"");
  }

  @Test
  void an_outdated_translation_is_refused_with_its_line_and_the_command() throws IOException {
    SpecError error = Specs.error(Tlc.check(door(PlusCalTranslationTest::withoutGuard)));
    assertThat(error.message()).contains(OUTDATED, PlusCal.command(temp.resolve("Door.tla")));
    assertThat(error.file()).contains("Door.tla");
    assertThat(error.line()).isEqualTo(12);
    assertThat(temp.toFile().list()).containsExactlyInAnyOrder("Door.tla", "Door.cfg");
  }

  @Test
  void an_imported_module_is_refused_too_also_in_a_run_without_properties() throws IOException {
    Files.writeString(temp.resolve("Model.tla"), GeneratedModule.text("Model", "Door", ""));
    TlcRun run = door(module -> withoutGuard(module).replace("\n", "\r\n")).withRootModule("Model");
    assertThat(Specs.error(Tlc.check(run.withoutProperties())).message()).contains(OUTDATED);
  }

  @Test
  void an_algorithm_that_can_no_longer_be_translated_is_refused() throws IOException {
    assertThat(Specs.error(Tlc.check(door(module -> module.replace("end process;", "")))).message())
        .contains("has an error", "Expected", "pcal.trans");
  }

  @Test
  void the_translation_of_another_version_is_accepted_also_after_its_algorithm_has_moved() throws IOException {
    CheckResult result = Tlc.check(door(module -> byOtherTranslator(module).replace("EXTENDS", "\n\nEXTENDS")));
    assertThat(result.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(result.warnings()).isEmpty();
  }

  @Test
  void a_translation_that_was_edited_by_hand_is_accepted_until_its_algorithm_changes() throws IOException {
    CheckResult result = Tlc.check(door(module -> editedByHand(byOtherTranslator(module))));
    assertThat(result.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(result.warnings()).singleElement().asString().contains("Door.tla, line 12", "edited by hand");
    assertThat(Specs.error(Tlc.check(door(module -> withoutGuard(editedByHand(module))))).message()).contains(OUTDATED);
  }

  @Test
  void the_same_change_in_the_algorithm_and_in_its_translation_is_accepted() throws IOException {
    assertThat(Tlc.check(door(module -> module.replace("1..2", "1..3"))).outcome()).isEqualTo(new Outcome.Passed());
  }

  @Test
  void a_translation_without_checksums_is_accepted() throws IOException {
    assertThat(Tlc.check(door(module -> withoutGuard(module).replaceFirst(" \\(chksum.*", ""))).outcome())
        .isEqualTo(new Outcome.Passed());
  }

  @Test
  void a_change_of_fairness_or_options_is_refused_although_the_algorithm_has_the_same_checksum() throws IOException {
    assertThat(Specs.error(Tlc.check(door(module -> module.replace("--algorithm", "--fair algorithm")))).message())
        .contains(OUTDATED, "(* PlusCal options (-wf) *)");
    assertThat(Specs.error(Tlc.check(door(module -> module.replace("(* --", "(* PlusCal options (-wf) *)\n(* --"))))
        .message()).contains(OUTDATED);
  }

  @Test
  void without_a_checksum_of_the_translation_that_of_the_algorithm_decides() throws IOException {
    UnaryOperator<String> own = module -> editedByHand(module).replace("= \"be94c7b8\"", "\\in STRING");
    assertThat(Tlc.check(door(own)).outcome()).isEqualTo(new Outcome.Passed());
    assertThat(Specs.error(Tlc.check(door(module -> withoutGuard(own.apply(module))))).message()).contains(OUTDATED);
  }
}
