package dev.rollcall.conformance.prove.infer;

import dev.rollcall.conformance.prove.TemporaryModule;
import dev.rollcall.conformance.prove.infer.LemmaVocabulary.Range;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A state, reduced to the truth values of the atomic formulas that lemmas are built from.
 *
 * @param sizes the size of each set that lemmas can quantify over
 * @param tables for each formula, its value for all arguments in lexicographic order; an entry is empty if TLC cannot
 *     evaluate it
 */
record StateSample(List<Integer> sizes, List<List<Optional<Boolean>>> tables) {
  /** The seed of the random walks. It affects only how long the search takes, not its result. */
  static final long SEED = 1;
  private static final int WALKS = 100;
  private static final int STEPS = 20;
  /** One in this many walks starts from an initial state. */
  private static final int RESTART = 10;

  /** Returns the states of random walks through the configured model, without its constraints. */
  static List<StateSample> reachable(TlcRun run, LemmaVocabulary vocabulary, SearchBudget budget) {
    List<String> definitions = new ArrayList<>();
    vocabulary.ranges.forEach(range -> definitions.add(range(definitions.size()) + " == " + range.text()));
    for (int i = 0; i < vocabulary.atoms.size(); i++) {
      List<String> params = vocabulary.variables(vocabulary.atoms.get(i).ranges());
      definitions.add(atom(i) + (params.isEmpty() ? "" : "(" + String.join(", ", params) + ")") + " == "
          + vocabulary.atoms.get(i).text(true, params));
    }
    List<Integer> sizes = vocabulary.ranges.stream().map(Range::size).toList();
    return TemporaryModule.apply(run, String.join("\n", definitions), "", extended -> Tlc.evaluate(extended,
        tlc -> walk(tlc, budget).stream().map(state -> {
          budget.check();
          return new StateSample(sizes, IntStream.range(0, vocabulary.atoms.size()).mapToObj(i -> tlc.truthTable(
              state, atom(i), vocabulary.atoms.get(i).ranges().stream().map(StateSample::range).toList())).toList());
        }).distinct().toList()));
  }

  private static String range(int index) {
    return "RollcallRange" + index;
  }

  private static String atom(int index) {
    return "RollcallAtom" + index;
  }

  /** Runs random walks. Each starts from a state that was already found, and steps only to unvisited states. */
  private static List<StateHandle> walk(Evaluator tlc, SearchBudget budget) {
    Random random = new Random(SEED);
    List<StateHandle> states = new ArrayList<>();
    Set<Long> seen = new HashSet<>();
    List<StateHandle> initial = tlc.initialStates();
    for (int walk = 0; walk < WALKS; walk++) {
      List<StateHandle> next = walk % RESTART == 0 ? initial : List.of(states.get(random.nextInt(states.size())));
      for (int step = 0; step < STEPS && !next.isEmpty(); step++) {
        budget.check();
        StateHandle state = next.get(random.nextInt(next.size()));
        if (seen.add(state.fingerprint())) {
          states.add(state);
        }
        next = successors(tlc, state, random, seen);
      }
    }
    return states;
  }

  /** Picks a random action that leads to unvisited states, and returns those states. */
  private static List<StateHandle> successors(Evaluator tlc, StateHandle state, Random random, Set<Long> seen) {
    try {
      List<ActionLabel> actions = new ArrayList<>(tlc.actions(state));
      Collections.shuffle(actions, random);
      return actions.stream()
          .map(action -> tlc.successors(state, action).stream().filter(next -> !seen.contains(next.fingerprint()))
              .toList())
          .filter(all -> !all.isEmpty()).findFirst().orElse(List.of());
    } catch (SpecErrorException e) {
      // TLC may be unable to evaluate states outside the model's constraints.
      return List.of();
    }
  }

  /** Returns whether TLC can evaluate the atomic formula in this state for all arguments. */
  boolean defines(int atom) {
    return !tables.get(atom).contains(Optional.empty());
  }
}
