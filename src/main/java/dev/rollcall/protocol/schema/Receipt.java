package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import java.util.UUID;

/**
 * A token that a transaction writes so that the process can resolve an unknown commit outcome. Each node has one
 * receipt, from its last non-idempotent action. Immutable.
 *
 * @param token identifies one attempt uniquely
 */
public record Receipt(UUID token) {
  private static final int VERSION = 1;

  /** Returns a commit receipt whose token is derived from a heartbeat, and never equals a randomly generated token. */
  public static Receipt of(Heartbeat heartbeat) {
    return new Receipt(new UUID(heartbeat.incarnation(), heartbeat.counter()));
  }

  public Bytes encode() {
    return new ValueWriter(VERSION)
        .writeLong(token.getMostSignificantBits()).writeLong(token.getLeastSignificantBits()).toBytes();
  }

  public static Receipt decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION,
        reader -> new Receipt(new UUID(reader.readLong(), reader.readLong())));
  }
}
