package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;

/**
 * A failure vote: a voter's report that a heartbeat stayed unchanged. It is valid while the target still has that
 * heartbeat and the voting incarnation is Active or Joining, so it never has to be revoked. Immutable.
 *
 * <p>TLA+: {@code suspicions}, which contains only the suspicions that count.
 *
 * @param seen the heartbeat of the target that the voter monitored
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
