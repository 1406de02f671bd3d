package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that splitting the next-state relation into named actions does not change the spec's behaviours. The expected
 * state counts come from unmodified TLC.
 */
class ActionNamesTest {
  @TempDir
  private Path temp;

  private final Set<String> steps = new TreeSet<>();

  private CheckResult check(String... spec) throws IOException {
    List<String> module = new ArrayList<>(List.of("---- MODULE Tricky ----", "EXTENDS Naturals, Sequences"));
    module.addAll(Arrays.asList(spec));
    module.add("====");
    Files.write(temp.resolve("Tricky.tla"), module);
    CheckResult result = Tlc.check(TlcRun.of(temp, "Tricky", temp.resolve("Tricky.cfg")).withTransitions(
        new TransitionListener() {
          @Override
          public void onInitial(StateHandle state) {}

          @Override
          public synchronized void onExpanded(StateHandle from, List<Transition> found) {
            found.forEach(step -> steps.add(step.label().step()));
          }
        }));
    assertThat(result.passed()).as(result.rawOutput()).isTrue();
    return result;
  }

  private void configure(String... config) throws IOException {
    Files.write(temp.resolve("Tricky.cfg"), List.of(config));
  }

  @Test
  void a_false_guard_protects_an_undefined_quantifier_range_even_after_a_conjunct_with_primed_variables()
      throws IOException {
    configure("INIT Init", "NEXT Next");
    CheckResult result = check("VARIABLES q, clock",
        "Init == q = <<1, 2>> /\\ clock = 0",
        "Take(m) == m > 0 /\\ q' = Tail(q)",
        "Leave(m) == m > 0 /\\ UNCHANGED q",
        "Next == clock' = 1 /\\ q # <<>> /\\ \\E m \\in {Head(q)} : Take(m) \\/ Leave(m)");
    assertThat(result.stats().generated()).isEqualTo(7);
    assertThat(steps).containsExactly("Leave(m = 1)", "Leave(m = 2)", "Take(m = 1)", "Take(m = 2)");
  }

  @Test
  @Tag("slow")
  void two_instances_of_a_module_have_distinct_action_names() throws IOException {
    Files.write(temp.resolve("Counter.tla"), List.of("---- MODULE Counter ----", "EXTENDS Naturals", "VARIABLE n",
        "Up == n < 2 /\\ n' = n + 1", "Down == n > 0 /\\ n' = n - 1", "Next == Up \\/ Down", "===="));
    configure("INIT Init", "NEXT Next");
    check("VARIABLES a, b", "A == INSTANCE Counter WITH n <- a", "B == INSTANCE Counter WITH n <- b",
        "Init == a = 0 /\\ b = 0", "Next == (A!Next /\\ UNCHANGED b) \\/ (B!Next /\\ UNCHANGED a)");
    assertThat(steps).containsExactly("A!Down", "A!Up", "B!Down", "B!Up");
  }

  @Test
  void an_inner_parameter_shadows_an_outer_one_of_the_same_name() throws IOException {
    configure("INIT Init", "NEXT Next");
    check("VARIABLE x", "Init == x = 0", "Jump == \\E c \\in {5, 6, x} : x' = c",
        "Next == \\E c \\in {1, 2} : c > x - 9 /\\ Jump");
    assertThat(steps).containsExactly("Jump(c = 0)", "Jump(c = 5)", "Jump(c = 6)");
  }

  @Test
  @Tag("slow")
  void the_configuration_can_override_a_guard_with_an_action_formula() throws IOException {
    configure("INIT Init", "NEXT Next", "CONSTANT Time <- Tick");
    CheckResult result = check("VARIABLES x, y", "Init == x = 0 /\\ y = 0", "Time == TRUE", "Tick == y' = 1 - y",
        "Up == x' = 1", "Down == x' = 0", "Next == Time /\\ (Up \\/ Down)");
    assertThat(result.stats().distinct()).isEqualTo(4);
  }

  @Test
  void a_constant_set_overridden_by_a_state_function_is_evaluated_in_each_state()
      throws IOException {
    configure("INIT Init", "NEXT Next", "CONSTANT Open <- Shown");
    check("VARIABLES x, y", "Init == x = 0 /\\ y = 0", "Open == {5}", "Shown == {x}", "Turn(c) == x' = 1 - c",
        "Keep(c) == x' = c", "Next == y' = 0 /\\ \\E c \\in Open : Turn(c) \\/ Keep(c)");
    assertThat(steps).containsExactly("Keep(c = 0)", "Keep(c = 1)", "Turn(c = 0)", "Turn(c = 1)");
  }
}
