package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Vocabulary.Range;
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
 * A state, as far as lemmas can tell it from others.
 *
 * @param sizes of each range of the vocabulary
 * @param tables of each atom, its value for all arguments in lexicographic order; empty where TLC cannot evaluate it
 */
record Sample(List<Integer> sizes, List<List<Optional<Boolean>>> tables) {
  /** Of the walks. Other states would only change how long the search takes. */
  static final long SEED = 1;
  private static final int WALKS = 100;
  private static final int STEPS = 20;
  /** One in this many walks starts from an initial state. */
  private static final int RESTART = 10;

  /** Returns the states of random walks through the configured model, without its constraints. */
  static List<Sample> reachable(TlcRun run, Vocabulary vocabulary, Budget budget) {
    List<String> definitions = new ArrayList<>();
    vocabulary.ranges.forEach(range -> definitions.add(range(definitions.size()) + " == " + range.text()));
    for (int i = 0; i < vocabulary.atoms.size(); i++) {
      List<String> params = vocabulary.variables(vocabulary.atoms.get(i).ranges());
      definitions.add(atom(i) + (params.isEmpty() ? "" : "(" + String.join(", ", params) + ")") + " == "
          + vocabulary.atoms.get(i).text(true, params));
    }
    List<Integer> sizes = vocabulary.ranges.stream().map(Range::size).toList();
    return Extension.apply(run, String.join("\n", definitions), "", extended -> Tlc.evaluate(extended,
        tlc -> walk(tlc, budget).stream().map(state -> {
          budget.check();
          return new Sample(sizes, IntStream.range(0, vocabulary.atoms.size()).mapToObj(i -> tlc.truthTable(
              state, atom(i), vocabulary.atoms.get(i).ranges().stream().map(Sample::range).toList())).toList());
        }).distinct().toList()));
  }

  private static String range(int index) {
    return "RollcallRange" + index;
  }

  private static String atom(int index) {
    return "RollcallAtom" + index;
  }

  /** Each walk starts from a random state that is known, and goes only to states that are not. */
  private static List<StateHandle> walk(Evaluator tlc, Budget budget) {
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

  /** Returns the new successors under a random action that has some. */
  private static List<StateHandle> successors(Evaluator tlc, StateHandle state, Random random, Set<Long> seen) {
    try {
      List<ActionLabel> actions = new ArrayList<>(tlc.actions(state));
      Collections.shuffle(actions, random);
      return actions.stream()
          .map(action -> tlc.successors(state, action).stream().filter(next -> !seen.contains(next.fingerprint()))
              .toList())
          .filter(all -> !all.isEmpty()).findFirst().orElse(List.of());
    } catch (SpecErrorException e) {
      // Beyond its constraints, a model need not be one that TLC can evaluate.
      return List.of();
    }
  }

  /** Returns whether TLC can evaluate an atom for all arguments. */
  boolean defines(int atom) {
    return !tables.get(atom).contains(Optional.empty());
  }
}
