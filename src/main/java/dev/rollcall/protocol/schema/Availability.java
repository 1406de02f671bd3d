package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import java.util.List;

/**
 * A status that a process publishes to say whether it accepts actors. It only guides the choice of hosts: no protocol
 * step reads it. Immutable.
 *
 * <p>It is not a tag, because a change of the node record would conflict with every quorum check.
 *
 * <p>TLA+: none; any Active node is a legal target.
 *
 * @param incarnation the publishing incarnation; a later one counts as {@link State#OPEN} until it publishes its own
 *     status
 * @param isHost whether the process has {@link Hosting#ANY}; part of the stored format, but not used
 */
@SuppressWarnings("EnumOrdinal") // The ordinal of a state is its code in the store, so new states must come last.
public record Availability(long incarnation, State state, boolean isHost) {
  private static final int VERSION = 1;
  private static final List<State> STATES = List.of(State.values());

  /** Determines which actors the process accepts. */
  public enum State {
    /** Accepts any actor. */
    OPEN,
    /** Accepts no actors, because the node is leaving. */
    LEAVING,
    /** The node accepts only actors that are not running elsewhere. This state is read, but never written. */
    UNCERTAIN,
    /** The node accepts no actors, because its actors fail or hang during startup, or it awaits a trial's outcome. */
    FAILING,
    /**
     * Like {@link #TRIAL_OVERDUE}, but the trial actor must not be running elsewhere. This state is read, but never
     * written.
     */
    TRIAL,
    /**
     * The node has been failing to start actors, but accepts one trial actor to test its recovery. A running actor may
     * be moved to the node for this trial.
     */
    TRIAL_OVERDUE,
    /**
     * The node accepts actors, but is not a rebalancing target: one of its actors is still starting or has just failed
     * to start.
     */
    STARTING;

    public boolean isFailing() {
      return this == FAILING || isTrial();
    }

    public boolean isTrial() {
      return this == TRIAL || this == TRIAL_OVERDUE;
    }
  }

  public Bytes encode() {
    return new ValueWriter(VERSION).writeLong(incarnation).writeByte(state.ordinal()).writeByte(isHost ? 1 : 0)
        .toBytes();
  }

  public static Availability decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION, reader -> {
      long incarnation = reader.readNumber("its incarnation", 1);
      int state = reader.readByte();
      if (state >= STATES.size()) {
        throw Damage.of(key, "its state code is unknown: " + state);
      }
      return new Availability(incarnation, STATES.get(state), reader.readFlag());
    });
  }
}
