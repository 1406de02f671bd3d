package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an action that calls an operator whose {@code \E} binds the name {@code p}. */
@Tag("slow")
class ChoiceNamesTest {
  private static final String SPEC = """
      ---- MODULE Baton ----
      VARIABLE x
      Give(S) == \\E p \\in S : x' = p
      Start == x = 0 /\\ x' = 1
      Spare == IF x = 1 THEN {1} ELSE {}
      %s
      Spec == x = 0 /\\ [][Next]_x
      ====
      """;
  /** Takes each step in the state that enables it, and never follows a choice. */
  private static final String CHILD = """
      while read -r r; do a=; case $r$x in
        *reset*) x=0 ;; *Start*0) x=1 ;; *Pass*1) x=2 ;; *perform*) a='"refused":"no",' ;;
      esac; echo "{$a\\"state\\":{\\"x\\":$x}}"; done
      """;
  private static final String UNSENT = "the choice p inside Pass, because a parameter has the same name (rename";

  @TempDir
  Path temp;

  private CommandRun explore(String actions, String... options) throws IOException {
    Path spec = Files.writeString(temp.resolve("Baton.tla"), SPEC.formatted(actions));
    Files.writeString(temp.resolve("Baton.cfg"), "SPECIFICATION Spec CHECK_DEADLOCK FALSE");
    String child = "sh " + Files.writeString(temp.resolve("child.sh"), CHILD);
    return CommandRun.of(Stream.concat(
        Stream.of("explore", "--spec", spec.toString(), "--out", temp.resolve("out").toString(), "--exec", child),
        Stream.of(options)).toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "Pass(p) == x = p /\\ Give({2, 3})  Next == Start \\/ \\E r \\in {1} : Pass(r)",
      "Pass(p) == x = p /\\ Give({2, 3})  Next == Start \\/ \\E r \\in Spare : Pass(r)",
      "Pass == \\E p \\in Spare : x = p /\\ Give({2, 3})  Next == Start \\/ Pass"})
  void a_choice_named_like_a_parameter_is_listed_as_not_checked_and_strict_choices_refuses_it(String actions)
      throws IOException {
    CommandRun plain = explore(actions);
    CommandRun strict = explore(actions, "--strict-choices");

    assertThat(plain.out()).contains("not checked: " + UNSENT);
    assertThat(plain.exit()).isZero();
    assertThat(strict.err()).contains("--strict-choices cannot check " + UNSENT);
    assertThat(strict.exit()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "Pass(q) == x = q /\\ Give({2})  Next == Start \\/ \\E p \\in {1} : Pass(p)",
      "Pass == (\\E p \\in {1} : x = p /\\ x' = 2) \\/ (x = 1 /\\ Give({2}))  Next == Start \\/ Pass"})
  void the_same_name_outside_the_step_does_not_hide_its_choice(String actions) throws IOException {
    CommandRun strict = explore(actions, "--strict-choices");

    assertThat(strict.out() + strict.err()).doesNotContain("same name");
    assertThat(strict.exit()).as(strict.out() + strict.err()).isZero();
  }
}
