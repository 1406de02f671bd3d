package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import java.util.List;

/**
 * What a process says about taking actors now. It is advice for those that choose nodes: no step reads it. It stays
 * when the process is gone, and then only shows that the cluster had a host. Immutable.
 *
 * <p>TLA+: none; any Active node is a legal target.
 *
 * @param incarnation the process that says so; a later one is {@link State#OPEN} until it says otherwise
 * @param isHost whether the process has {@link Hosting#ANY}
 */
@SuppressWarnings("EnumOrdinal") // The ordinal of a state is its code in the store, so new states must come last.
public record Availability(long incarnation, State state, boolean isHost) {
  private static final int VERSION = 1;
  private static final List<State> STATES = List.of(State.values());

  /** Which actors the process takes. */
  public enum State {
    OPEN,
    /** None, because it leaves. */
    LEAVING,
    /** Only those that run nowhere: starts have failed, and it is not known yet whether the node is the cause. */
    UNCERTAIN,
    /** None, because it fails to start actors that start elsewhere. */
    FAILING,
    /** It is failing, but takes one actor that runs nowhere as a trial. */
    TRIAL,
    /** No such actor has come for a long time, so the trial may be one that runs. */
    TRIAL_OVERDUE,
    /** Any, but none for balance: starts are stalled, or the latest one has failed. */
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
        throw Damage.of(key, "the code of its state is unknown: " + state);
      }
      return new Availability(incarnation, STATES.get(state), reader.readFlag());
    });
  }
}
