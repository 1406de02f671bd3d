package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Selects which disabled steps are tried during one replay of a trace, called a pass. The system under test must refuse
 * each of them.
 *
 * <p>The first pass tries every disabled step in each state. That is not enough if the system's internal state cannot
 * be inspected: one refused step may wrongly change that state, and the next may undo the change. Each later pass
 * therefore starts a new system and tries only one disabled step every few states. Not thread-safe.
 */
public final class RefusalPass {
  /**
   * After the first pass, each replay pass tries one disabled step in every Nth state, where N is this value. The
   * number of passes is proportional to N.
   */
  private static final int SPACING = 5;
  private static final int ALL = -1;

  private final int offset;
  private final int index;
  /** For each state index modulo {@link #SPACING}, the largest number of disabled steps in any such state. */
  private final int[] widths = new int[SPACING];
  private final List<String> tried = new ArrayList<>();
  /** The states of the first pass, if later passes will replay them. */
  private final List<TraceState> kept = new ArrayList<>();
  private int position;

  /** Creates the first replay pass, which tries every disabled step in every state. */
  public RefusalPass() {
    this(0, ALL);
  }

  private RefusalPass(int offset, int index) {
    this.offset = offset;
    this.index = index;
  }

  public boolean isFirst() {
    return index == ALL;
  }

  /** Replays a path repeatedly, each time trying another selection of disabled steps. Returns the first failure. */
  public static <T> Optional<T> runAll(Function<RefusalPass, Optional<T>> path) {
    RefusalPass first = new RefusalPass();
    return path.apply(first).or(() -> first.repeat(path));
  }

  /** Tries this pass's selection of a state's disabled steps, and returns the first failure. Call once per state. */
  public <T> Optional<T> tryDisabled(List<ActionInstance> disabled, Function<ActionInstance, Optional<T>> check) {
    for (ActionInstance step : select(disabled)) {
      Optional<T> failure = check.apply(step);
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  private List<ActionInstance> select(List<ActionInstance> disabled) {
    int state = position++;
    if (isFirst()) {
      widths[state % SPACING] = Math.max(widths[state % SPACING], disabled.size());
      return disabled;
    } else if (state % SPACING != offset || index >= disabled.size()) {
      return List.of();
    }
    tried.add(disabled.get(index) + " in state " + state);
    return List.of(disabled.get(index));
  }

  /** Keeps a state for the later passes, if the system needs them. Call once per state. */
  void keepIfNeeded(TraceState state, SystemUnderTest system) {
    boolean isNeeded =
        state.index() == 0 ? isFirst() && state.enabled().isPresent() && !system.showsHiddenState() : !kept.isEmpty();
    if (isNeeded) {
      kept.add(state);
    }
  }

  /** Runs the remaining passes on the kept states. Returns the first divergence, or else this pass's result. */
  ReplayResult repeatIfNeeded(
      ReplayResult result, TraceStream trace, BiFunction<TraceStream, RefusalPass, ReplayResult> replay) {
    if (result instanceof Diverged || kept.isEmpty()) {
      return result;
    }
    Trace states = new Trace(trace.header(), kept);
    Optional<ReplayResult> found =
        repeat(pass -> replay.apply(states.stream(trace.name()), pass) instanceof Diverged diverged
            ? Optional.of(pass.noted(diverged)) : Optional.empty());
    return found.orElse(result);
  }

  /** Runs the remaining replay passes, each with different disabled steps, and returns the first failure. */
  private <T> Optional<T> repeat(Function<RefusalPass, Optional<T>> path) {
    for (int start = 0; start < SPACING; start++) {
      for (int step = 0; step < widths[start]; step++) {
        Optional<T> found = path.apply(new RefusalPass(start, step));
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Adds a note to the divergence. The note lists the disabled steps that this pass tried, because the trace does not
   * show them. The first pass tries all disabled steps, and adds no note.
   */
  public Diverged noted(Diverged found) {
    return tried.isEmpty() ? found : new Diverged(found.step(), found.kind(), found.expected(), found.tried(),
        new Mismatch(found.kind(), found.details()).withNote("The same object was also asked for "
            + String.join(", ", tried) + ". A refusal may have changed it.").details());
  }
}
