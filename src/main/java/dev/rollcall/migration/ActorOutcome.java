package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.Placement;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.PlacementRecord;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The outcome of an action on actors. Immutable. */
public sealed interface ActorOutcome {
  /**
   * The action took effect.
   *
   * @param placements the placements of its actors after the action
   */
  record Performed(SortedMap<ActorId, PlacementRecord> placements) implements ActorOutcome {
    public Performed {
      placements = Collections.unmodifiableSortedMap(new TreeMap<>(placements));
    }

    public long epoch(ActorId actor) {
      return record(actor).epoch();
    }

    /** Returns the actor's new placement. Throws if the actor has no host. */
    public Placement placement(ActorId actor) {
      return record(actor).placement().orElseThrow();
    }

    private PlacementRecord record(ActorId actor) {
      return Objects.requireNonNull(placements.get(actor), "the action was not about this actor");
    }
  }

  /** The action changed nothing. */
  record Refused(Refusal reason) implements ActorOutcome {}

  /**
   * The transaction may or may not have committed. If the action places actors on other processes, read the placements
   * to find out. All other actions are idempotent and can be retried.
   *
   * @param ifApplied the placements of its actors, if the action took effect
   */
  record OutcomeUnknown(SortedMap<ActorId, PlacementRecord> ifApplied) implements ActorOutcome {
    public OutcomeUnknown {
      ifApplied = Collections.unmodifiableSortedMap(new TreeMap<>(ifApplied));
    }
  }
}
