package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import java.util.List;

/**
 * A process's advertised ability to accept actors. It is only a hint for placement: no protocol step reads it. The
 * value outlives the process, and then only shows that the cluster once had a host. Immutable.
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
    /** Accepts only actors that are not running. Written only by earlier releases. */
    UNCERTAIN,
    /** Accepts no actors, because starts fail or hang on the node. */
    FAILING,
    /** Like {@link #TRIAL_OVERDUE}, but only for an actor that is not running. Written only by earlier releases. */
    TRIAL,
    /** The node is failing, but tests for recovery by accepting one actor, which may be running elsewhere. */
    TRIAL_OVERDUE,
    /** Accepts actors except for rebalancing, because a start has just failed or its outcome is awaited. */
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
