package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;

/**
 * A failure vote: a report that the target's heartbeat has stopped changing. A vote never has to be revoked. It becomes
 * invalid when the heartbeat changes, or when the voting incarnation is no longer Active or Joining. Immutable.
 *
 * <p>TLA+: {@code suspicions}, which contains only valid votes.
 *
 * @param seen the target's heartbeat, as last seen by the voter
 */
public record Suspicion(long voterIncarnation, Heartbeat seen) {
  private static final int VERSION = 1;

  public Bytes encode() {
    return new ValueWriter(VERSION)
        .writeLong(voterIncarnation).writeLong(seen.incarnation()).writeLong(seen.counter()).toBytes();
  }

  public static Suspicion decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION,
        reader -> new Suspicion(reader.readNumber("the voter's incarnation", 1), Heartbeat.read(reader)));
  }
}
