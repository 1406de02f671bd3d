package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Tries disabled steps on one system as it follows a path. The first pass tries all of them in each state. That is not
 * enough if the system's hidden state cannot be inspected, because a second faulty refusal may undo the side effect of
 * the first. Later passes, each on a new system, therefore try one disabled step every few states. Not thread-safe.
 */
public final class RefusalPass {
  /** The number of steps between two refusals after the first pass. The number of passes is proportional to it. */
  private static final int SPACING = 5;
  private static final int ALL = -1;

  private final int offset;
  private final int index;
  /** The maximum number of disabled steps in a state, indexed by the state's position modulo {@link #SPACING}. */
  private final int[] widths = new int[SPACING];
  private final List<String> tried = new ArrayList<>();
  private int position;

  /** Creates the first pass. */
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

  /** Runs a path once for each pass, and returns the first failure. */
  public static <T> Optional<T> runAll(Function<RefusalPass, Optional<T>> path) {
    RefusalPass first = new RefusalPass();
    return path.apply(first).or(() -> first.repeat(path));
  }

  /** Tries this pass's share of a state's disabled steps, and returns the first failure. Call it once per state. */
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

  /** Runs the remaining passes after the first one has ended, and returns the first failure. */
  <T> Optional<T> repeat(Function<RefusalPass, Optional<T>> path) {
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

  /** Adds a note that lists the refusals of a later pass, because the trace does not show them. */
  public Diverged noted(Diverged found) {
    return tried.isEmpty() ? found : new Diverged(found.step(), found.kind(), found.expected(), found.tried(),
        new Mismatch(found.kind(), found.details()).withNote("The same object was also asked for "
            + String.join(", ", tried) + ". A refusal may have changed it.").details());
  }
}
