package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Selects the disabled steps that one system tries along a path. The first pass tries all of them in each state. If
 * only later steps can show that a refusal has changed the system, that is not enough, as a second faulty refusal may
 * undo the change. So further passes, each on a new system, try each of them alone, with some steps before the next.
 * Used by one thread.
 */
public final class RefusalPass {
  /** The steps between two refusals of a further pass. The work grows in proportion. */
  private static final int SPACING = 5;
  private static final int ALL = -1;

  private final int offset;
  private final int index;
  /** The most disabled steps in a state, by its position modulo the spacing. */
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

  /** Returns the steps to try in the next state of the path, of those that are disabled there. */
  public <T> List<T> select(List<T> disabled, Function<T, ActionInstance> step) {
    int state = position++;
    if (isFirst()) {
      widths[state % SPACING] = Math.max(widths[state % SPACING], disabled.size());
      return disabled;
    } else if (state % SPACING != offset || index >= disabled.size()) {
      return List.of();
    }
    tried.add(step.apply(disabled.get(index)) + " in state " + state);
    return List.of(disabled.get(index));
  }

  /** Takes the further passes once the first has ended, until one finds something. */
  public <T> Optional<T> repeat(Function<RefusalPass, Optional<T>> path) {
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

  /** Adds the refusals of a further pass to its divergence: the trace does not show them. */
  public Diverged noted(Diverged found) {
    return tried.isEmpty() ? found : new Diverged(found.step(), found.kind(), found.expected(), found.tried(),
        new Mismatch(found.kind(), found.details()).withNote("The same object was also asked for "
            + String.join(", ", tried) + ". A refusal may have changed it.").details());
  }
}
