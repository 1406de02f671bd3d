package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.SpecInfo.ActionInfo;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that constants and sets have the values that TLC computes, however the configuration is formatted. */
class SpecInfoTest {
  @TempDir
  private Path temp;

  @BeforeEach
  void writeSpec() throws IOException {
    Files.write(temp.resolve("Shop.tla"), List.of(
        "---- MODULE Shop ----", "EXTENDS Integers, Sequences",
        "CONSTANTS Groups, Name, Size, Least, Goods, Nobody, Op(_), Numbers", "VARIABLES sold, open",
        "Two == 2", "Minus == -3", "Plus(a) == a + 1", "Shelves == 0..Size-1",
        "Init == sold = {} /\\ open = TRUE",
        "Sell(g) == open /\\ sold' = sold \\cup {g} /\\ UNCHANGED open",
        "Next == \\/ \\E g \\in Goods : Sell(g)", "        \\/ open' = FALSE /\\ UNCHANGED sold",
        "Spec == Init /\\ [][Next]_<<sold, open>>", "Safe == sold \\subseteq Goods", "===="));
  }

  private CheckResult check(List<String> sets, String... config) throws IOException {
    Path file = Files.write(temp.resolve("Shop.cfg"), List.of(config));
    return Tlc.check(TlcRun.of(temp, "Shop", file).withSets(sets));
  }

  private CheckResult check(List<String> sets) throws IOException {
    return check(sets, "INVARIANT Safe (* first (* of all *) *)",
        "CONSTANTS Groups = {{a, b}, {c}} Name = \"x, y = {z}\"",
        "  Size <- Two  Least <- Minus \\* Least = 7", "  Goods = {apple,", "    pear}", "  Nobody = Nobody",
        "  Op <- Plus", "  Numbers <- Nat", "SPECIFICATION Spec", "CHECK_DEADLOCK FALSE");
  }

  @Test
  void constants_are_read_as_tlc_reads_them() throws IOException {
    CheckResult result = check(List.of());
    assertThat(result.passed()).as(result.outcome().toString()).isTrue();
    assertThat(result.spec().constants()).containsOnlyKeys("Groups", "Name", "Size", "Least", "Goods", "Nobody")
        .containsEntry("Groups", Value.setOf(Value.setOf(Value.of("a"), Value.of("b")), Value.setOf(Value.of("c"))))
        .containsEntry("Name", Value.of("x, y = {z}"))
        .containsEntry("Size", Value.of(2))
        .containsEntry("Least", Value.of(-3))
        .containsEntry("Goods", Value.setOf(Value.of("apple"), Value.of("pear")));
    assertThat(result.spec().variables()).containsExactly("open", "sold");
    assertThat(result.spec().properties()).containsExactly("Safe");
  }

  @Test
  void an_unnamed_action_is_reported_with_its_location() throws IOException {
    assertThat(check(List.of()).spec().actions()).extracting(ActionInfo::name).containsExactly("Sell", "Next");
    assertThat(check(List.of()).spec().actions()).extracting(ActionInfo::unnamedAt)
        .satisfiesExactly(named -> assertThat(named).isEmpty(), unnamed -> assertThat(unnamed).contains("line 12"));
  }

  @Test
  void parameter_ranges_are_read_from_source_lines_with_tabs() throws IOException {
    Path module = temp.resolve("Shop.tla");
    Files.writeString(module, Files.readString(module).replace("\\E g \\in Goods", "\t\t\\E g \\in\tGoods"));
    assertThat(check(List.of()).spec().actions().get(0).sets()).isEqualTo(Map.of("g", "Goods"));
  }

  @Test
  void set_expressions_are_evaluated_in_the_context_of_the_spec() throws IOException {
    assertThat(check(List.of("0..Size-1", "SUBSET {Size}", "Shelves", "Goods")).spec().constants())
        .containsEntry("0..Size-1", Value.setOf(Value.of(0), Value.of(1)))
        .containsEntry("SUBSET {Size}", Value.setOf(Value.setOf(), Value.setOf(Value.of(2))))
        .containsEntry("Shelves", Value.setOf(Value.of(0), Value.of(1)))
        .containsEntry("Goods", Value.setOf(Value.of("apple"), Value.of("pear")));
  }

  @Test
  void a_set_expression_with_an_undefined_name_is_quoted_in_the_error_message() throws IOException {
    assertThat(check(List.of("Goods", "Good")).outcome()).isInstanceOfSatisfying(Outcome.SpecError.class,
        error -> assertThat(error.message())
            .startsWith("`Good`, a set that parameters range over, cannot be evaluated in "
                + "module Shop: ")
            .contains("Unknown operator: `Good'"));
  }

  @Test
  void a_symmetry_set_with_one_element_is_accepted() throws IOException {
    Path lock = Specs.DIRECTORY.resolve("Lock.tla");
    Path config = Files.write(temp.resolve("LockAlone.cfg"),
        List.of("SPECIFICATION Spec", "CONSTANTS Clients = {a} MaxUses = 3", "SYMMETRY Sym"));
    CheckResult result = Tlc.check(TlcRun.of(lock, config));
    assertThat(result.passed()).as(result.outcome().toString()).isTrue();
  }
}
