package dev.rollcall.migration;

import dev.rollcall.MigrationCandidate;
import dev.rollcall.Placement;

/** The migration outcome for one actor. Immutable. */
public sealed interface MigrationResult {

  MigrationCandidate candidate();

  /** The actor was moved, and its new host is notified to activate it. */
  record Moved(MigrationCandidate candidate, Placement to) implements MigrationResult {}

  /** No node has capacity for the actor, which remains due for migration. */
  record NoCapacity(MigrationCandidate candidate) implements MigrationResult {}

  /** The move failed or its outcome is unknown. An actor that was not moved remains due for migration. */
  record Failed(MigrationCandidate candidate, String reason) implements MigrationResult {}
}
