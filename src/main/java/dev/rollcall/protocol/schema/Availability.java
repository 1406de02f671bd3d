package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import java.util.List;

/**
 * A process's advertised ability to accept actors. It only guides the choice of hosts: no protocol step reads it. The
 * value stays in the store after the process is gone, as evidence that the cluster once had a node that hosts actors.
 * Immutable.
 *
 * <p>TLA+: none; any Active node is a legal target.
 *
 * @param incarnation the advertising process; a later incarnation is {@link State#OPEN} until it writes its own value
 * @param isHost whether the process has {@link Hosting#ANY}
 */
@SuppressWarnings("EnumOrdinal") // The ordinal of a state is its code in the store, so new states must come last.
public record Availability(long incarnation, State state, boolean isHost) {
  private static final int VERSION = 1;
  private static final List<State> STATES = List.of(State.values());

  /** Determines which actors the process accepts. */
  public enum State {
    OPEN,
    /** Accepts no actors, because the node is leaving. */
    LEAVING,
    /** The node accepts only actors that are not running elsewhere. Only older Rollcall versions write this state. */
    UNCERTAIN,
    /** The node accepts no actors, because actors fail or hang when they start on it. */
    FAILING,
    /**
     * Like {@link #TRIAL_OVERDUE}, but the one actor accepted as a test must not be running elsewhere. Only older
     * Rollcall versions write this state.
     */
    TRIAL,
    /**
     * The node has been failing to start actors, but accepts one to test whether it has recovered. That actor may be
     * taken from a node where it is running.
     */
    TRIAL_OVERDUE,
    /**
     * The node accepts actors, but not for rebalancing, because an actor has just failed to start or is still starting.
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
