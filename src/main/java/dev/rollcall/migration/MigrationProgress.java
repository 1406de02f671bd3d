package dev.rollcall.migration;

import dev.rollcall.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of one step of the migration queue. Immutable.
 *
 * @param results one result per actor of the batch, in read order
 * @param left the estimated number of actors that still await migration; empty if the store could not be read
 * @param refusal why the batch was refused, if it was. After {@code CONFLICT} or {@code NOT_DUE}, the next step may
 *     succeed. After {@code NOT_PRIMARY}, another process must take over the migration
 */
public record MigrationProgress(List<MigrationResult> results, OptionalLong left, Optional<Refusal> refusal) {
  public MigrationProgress {
    results = List.copyOf(results);
  }

  public long moved() {
    return results.stream().filter(MigrationResult.Moved.class::isInstance).count();
  }

  /** Returns whether no actor is left to move. */
  public boolean isDone() {
    return left.isPresent() && left.getAsLong() == 0;
  }
}
