package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransitionListenerTest {
  private final List<String> events = new ArrayList<>();
  private final List<StateHandle> initial = new ArrayList<>();
  private VariableMap before;
  private VariableMap after;

  private final TransitionListener listener = new TransitionListener() {
    @Override
    public void onInitial(StateHandle state) {
      events.add("initial " + n(state));
      initial.add(state);
    }

    @Override
    public void onExpanded(StateHandle from, List<Transition> steps) {
      for (Transition step : steps) {
        events.add(n(from) + " " + step.label().action() + " " + n(step.to()) + (step.isNew() ? " new" : "")
            + (step.isExcluded() ? " excluded" : ""));
        if (step.label().action().equals("Idle")) {
          before = from.values();
          after = step.to().values();
        }
      }
      events.add("expanded " + n(from));
    }

    private Value n(StateHandle state) {
      return state.values().get("n");
    }
  };

  @Test
  void a_set_difference_in_a_quantifier_is_a_guard(@TempDir Path directory) throws IOException {
    Path module = Files.writeString(directory.resolve("Other.tla"), """
        ---- MODULE Other ----
        VARIABLE n
        Init == n = 0
        Set(i) == n' = i
        Next == \\E i \\in {0, 1} \\ {n} : Set(i)
        ====
        """);
    Path config = Files.writeString(directory.resolve("Other.cfg"), "INIT Init NEXT Next");
    Tlc.check(TlcRun.of(module, config).withWorkers(1).withTransitions(listener));
    StateHandle zero = initial.get(0);
    String guard = "{0, 1} \\ {n} (Other.tla, line 5)";
    assertThat(zero.offered().stream().map(step -> zero.guards(step, _ -> true)).toList())
        .isEqualTo(List.of(Map.of(guard, true), Map.of(guard, false)));
  }

  @Test
  void the_listener_receives_all_transitions_including_those_excluded_by_a_constraint() {
    Tlc.check(Specs.counter("Constrained").withTransitions(listener));
    assertThat(events).containsExactly(
        "initial 0",
        "0 Increment 1 new", "0 Idle 0", "expanded 0",
        "1 Increment 2 new", "1 Idle 1", "expanded 1",
        "2 Increment 3 excluded", "2 Idle 2", "expanded 2");
  }

  @Test
  @Tag("slow")
  void an_unchanged_variable_keeps_the_same_value_instance() {
    Tlc.check(Specs.counter("Constrained").withTransitions(listener));
    assertThat(after).isEqualTo(before).hasSameHashCodeAs(before);
    assertThat(after.get("log")).isSameAs(before.get("log"));
    assertThat(after.names()).isSameAs(before.names());
  }

  @Test
  @Tag("slow")
  void tlc_functions_are_converted_to_sequences_and_records_where_possible() {
    Tlc.check(Specs.counter("Constrained").withTransitions(listener));
    assertThat(initial.get(0).values()).containsEntry("log", Value.seqOf(List.of()));
    assertThat(initial.get(0).steps().get(0).to().values()).containsEntry("log",
        Value.seqOf(List.of(Value.recOf(Map.of("at", Value.of(0), "even", Value.of(true))))));
  }

  @Test
  @Tag("slow")
  void the_successors_of_a_state_can_be_computed_after_the_run() {
    Tlc.check(Specs.counter("Constrained").withTransitions(listener));
    assertThat(initial.get(0).steps()).extracting(step -> step.label().action() + " " + step.to().values().get("n"))
        .containsExactly("Increment 1", "Idle 0");
    assertThat(initial.get(0).enabled()).containsExactly("Increment", "Idle");
  }

  @Test
  @SuppressWarnings("ThreadPriorityCheck") // Yielding only makes an ordering bug easier to detect.
  @Tag("slow")
  void the_transition_into_a_new_state_is_reported_before_its_outgoing_transitions() {
    Set<Long> reached = ConcurrentHashMap.newKeySet();
    AtomicInteger steps = new AtomicInteger();
    CheckResult result = Tlc.check(Specs.run("Grid", "Grid").withWorkers(4).withTransitions(new TransitionListener() {
      @Override
      public void onInitial(StateHandle state) {
        reached.add(state.fingerprint());
      }

      @Override
      public void onExpanded(StateHandle from, List<Transition> found) {
        if (!reached.contains(from.fingerprint())) {
          throw new IllegalStateException("a step from a state that nobody has reached");
        }
        // Yield to provoke a race in which another worker expands the new states before this listener records them.
        Thread.yield();
        found.stream().filter(Transition::isNew).forEach(step -> reached.add(step.to().fingerprint()));
        steps.addAndGet(found.size());
      }
    }));
    assertThat(result.outcome()).isInstanceOf(Outcome.Passed.class);
    assertThat(reached).hasSize((int) result.stats().distinct());
    assertThat(steps).hasValue((int) result.stats().transitions());
  }
}
