package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.Meaning;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimsTest {
  private static final String POOL = """
      ---- MODULE Pool ----
      EXTENDS Naturals
      CONSTANT Seats
      VARIABLE used
      Fits == used <= Seats
      ====
      """;
  private static final String MODULE = """
      ---- MODULE M ----
      EXTENDS Naturals, Sequences
      CONSTANTS Max, Limit(_)
      ASSUME Max < 9
      VARIABLE used
      P == INSTANCE Pool WITH Seats <- 3
      RECURSIVE Even(_), Odd(_)
      Even(n) == n = 0 \\/ Odd(n - 1)
      Odd(n) == n # 0 /\\ Even(n - 1)
      Holds(F(_)) == F(used)
      Small(n) == n < 7
      Twice(n) == 2 * n
      Take == used < Max /\\ used' = used + 1
      Give == used > 0 /\\ used' = used - 1
      Fair == WF_used(Give)
      Spec == used = 0 /\\ [][Take \\/ Give]_used /\\ Fair
      Safe == P!Fits
      Parity == Odd(used) \\/ used % 2 = 0
      Passed == Holds(Small)
      Ordered == \\A a \\in {1}, b \\in {2} : a < b /\\ "x" # "y"
      Listed ==
        \\/ /\\ used = 0
           /\\ used = 1
        \\/ TRUE
      Bound == used < 5
      ====
      """;
  private static final String CONFIG = """
      SPECIFICATION Spec
      CONSTANTS Max = 2 Limit <- Twice
      CONSTRAINT Bound
      INVARIANTS Safe Parity Passed Ordered Listed
      PROPERTY Safe
      """;
  private static final String INDIRECT =
      " changed only through vars, another tuple of variables, or the effects of fair actions";

  @TempDir
  Path directory;

  private Meaning meaning(UnaryOperator<String> edit) throws IOException {
    Files.writeString(directory.resolve("Pool.tla"), edit.apply(POOL));
    TlcRun run = TlcRun.of(Files.writeString(directory.resolve("M.tla"), edit.apply(MODULE)),
        Files.writeString(directory.resolve("M.cfg"), edit.apply(CONFIG)));
    // Some edits add a variable, and leave the subscript of Spec as it is.
    return Tlc.evaluate(run.withoutRefusals(), Evaluator::meaning);
  }

  private Claims claims(UnaryOperator<String> edit) throws IOException {
    return Claims.of(meaning(edit), edit.apply(CONFIG)).withValues(new Bounds(directory).of("M", edit.apply(CONFIG)));
  }

  private List<String> changes(String old, String now) throws IOException {
    assertThat(POOL + MODULE + CONFIG).contains(old);
    return claims(text -> text.replace(old, now)).since(claims(text -> text));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Seats <- 3        | Seats <- 4        | changed INVARIANT Safe, changed PROPERTY Safe
      used <= Seats     | used < Seats      | changed INVARIANT Safe, changed PROPERTY Safe
      INVARIANTS Safe   | INVARIANTS        | dropped INVARIANT Safe
      n = 0             | n = 1             | changed INVARIANT Parity
      n < 7             | n < 8             | changed INVARIANT Passed
      a \\in {1}, b     | b \\in {1}, a     | changed INVARIANT Ordered
      "y"               | "z"               | changed INVARIANT Ordered
      Max < 9           | Max < 3           | dropped ASSUME Max < 9, new ASSUME Max < 3
      _used /\\ Fair    | _used             | dropped fairness WF_used(Give)
      used > 0          | used > 1          | changed fairness WF_used(Give)
      Max = 2           | Max = 1           | changed CONSTANT Max (2 -> 1)
      2 * n             | 3 * n             | changed CONSTANT Limit (Twice(n) == 2 * n -> Twice(n) == 3 * n)
      used < 5          | used < 1          | changed CONSTRAINT Bound (used < 5 -> used < 1)
      CONSTRAINT Bound  | ''                | dropped CONSTRAINT Bound (used < 5)
      """)
  @Tag("slow")
  void an_edit_changes_exactly_the_claims_that_reach_it(String old, String now, String expected) throws IOException {
    assertThat(String.join(", ", changes(old, now))).isEqualTo(expected);
  }

  @Test
  void indentation_that_regroups_a_list_changes_the_claim() throws IOException {
    assertThat(changes("\n  \\/ TRUE", "\n        \\/ TRUE")).containsExactly("changed INVARIANT Listed");
  }

  @Test
  void comments_layout_and_actions_without_fairness_change_no_claim() throws IOException {
    assertThat(changes("Small(n) == n < 7", "\\* Few.\nSmall(n) ==\n  (n (* only *) < 7)")).isEmpty();
    assertThat(changes("used < Max", "used + 1 < Max")).isEmpty();
    assertThat(changes("Max = 2", "Max=2")).isEmpty();
  }

  private Claims withTuples(String inner, String bound) throws IOException {
    return claims(text -> text.replace("PROPERTY Safe", "PROPERTIES Grows Stays").replace("WF_used", "WF_vars")
        .replace("Take ==", String.join("\n", "VARIABLE spare", "inner == " + inner, "vars == <<inner>>",
            "Grows == [][used' > used]_vars", "Stays == [][used' < " + bound + "]_vars", "Take ==")));
  }

  @Test
  void claims_that_changed_only_through_vars_are_one_line_after_the_weakened_one() throws IOException {
    Claims.write(directory, Map.of("A", withTuples("<<used>>", "5")));
    Map<String, Claims> pinned = Claims.read(directory);
    Claims now = withTuples("<<used, spare>>", "6");
    String summary = "2" + INDIRECT;
    assertThat(now.since(pinned.get("A"))).containsExactly("changed PROPERTY Stays", summary);
    assertThat(Claims.changes(pinned, Map.of("A", now)))
        .containsExactly("changed PROPERTY Stays, in A", summary + "\nPROPERTY Grows; fairness WF_vars(Give)");
  }

  @Test
  void a_fair_action_that_sets_a_new_variable_changes_fairness_only_indirectly() throws IOException {
    UnaryOperator<String> withVariable = text -> text.replace("Take ==", "VARIABLES spare, other\nTake ==")
        .replace("used - 1", "used - 1 /\\ spare' = used /\\ UNCHANGED other");
    Claims old = claims(text -> text);
    assertThat(claims(withVariable).since(old)).containsExactly("1" + INDIRECT);
    assertThat(claims(text -> withVariable.apply(text).replace("used > 0", "used > spare")).since(old))
        .containsExactly("changed fairness WF_used(Give)");
  }

  @Test
  void a_tuple_of_other_expressions_is_part_of_the_claim() throws IOException {
    assertThat(withTuples("<<used > 1>>", "5").since(withTuples("<<used > 2>>", "5")))
        .contains("changed PROPERTY Grows");
  }

  @Test
  void claims_with_a_single_hash_stay_valid_and_list_every_change() throws IOException {
    Claims same = withTuples("<<used>>", "5");
    Claims.write(directory, Map.of("A", same));
    Path file = directory.resolve(Claims.FILE);
    Files.writeString(file, Files.readString(file).replaceAll("/\\p{XDigit}{12}", ""));
    Claims pinned = Claims.read(directory).get("A");
    assertThat(same.since(pinned)).isEmpty();
    assertThat(withTuples("<<used, spare>>", "5").since(pinned)).hasSize(3).contains("changed PROPERTY Grows");
  }

  @Test
  void a_file_without_values_stays_valid_and_a_change_shows_the_new_value() throws IOException {
    Claims same = claims(text -> text);
    Claims.write(directory, Map.of("A", same.withValues(Map.of())));
    Claims pinned = Claims.read(directory).get("A");
    assertThat(same.since(pinned)).isEmpty();
    assertThat(claims(text -> text.replace("Max = 2", "Max = 1")).since(pinned))
        .containsExactly("changed CONSTANT Max (not recorded -> 1)");
  }

  @Test
  void changed_constants_are_found_without_tlc_and_whatever_their_layout() throws IOException {
    Claims.write(directory, Map.of("A", claims(text -> text.replace("Max = 2", "Max = {\"a/b c\", \"d\"}"))));
    List<Manifest.Proof> entries = List.of(new Manifest.Proof("A", "M", "M.cfg", ModelSet.QUICK));
    Files.writeString(directory.resolve("M.cfg"), CONFIG.replace("Max = 2", "Max={ \"a/b c\" ,\"d\" } (* same *)"));
    assertThat(Claims.changedConstants(directory, entries)).isEmpty();
    Files.writeString(directory.resolve("M.cfg"), CONFIG);
    assertThat(Claims.changedConstants(directory, entries)).containsExactly("Max ({\"a/b c\", \"d\"} -> 2)");
  }

  @Test
  void an_override_of_an_infix_operator_is_a_claim() throws IOException {
    assertThat(Claims.of(meaning(text -> text), "CONSTANTS \\o <- Twice ++ <- Small").hashes())
        .containsKeys("CONSTANT \\o", "CONSTANT ++");
  }

  @Test
  void pinned_claims_are_read_back_and_a_change_names_every_model() throws IOException {
    Claims old = claims(text -> text);
    Claims now = claims(text -> text.replace("Seats <- 3", "Seats <- 4"));
    Map<String, Claims> pinned = Map.of("A", old, "B", old, "C", now, "Gone", old);
    Claims.write(directory, pinned);
    assertThat(Claims.read(directory)).isEqualTo(pinned);
    assertThat(Claims.changes(pinned, Map.of("A", now, "B", now, "C", now, "New", now))).containsExactly(
        "changed INVARIANT Safe; changed PROPERTY Safe, in A, B", "dropped all claims, in Gone", "new claims, in New");
  }

  @Test
  void a_name_that_is_also_listed_as_a_property_stays_an_invariant_in_derived_configurations() {
    assertThat(ConfigFile.of(CONFIG).without(Set.of())).contains("INVARIANT Safe\n");
  }
}
