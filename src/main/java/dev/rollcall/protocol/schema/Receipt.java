package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import java.util.UUID;

/**
 * A token that proves that a transaction committed. The process looks for it after an unknown commit outcome. The store
 * keeps one receipt per node, from the node's last non-idempotent action. Immutable.
 *
 * <p>One is enough, because only a superseding process overwrites it meanwhile. Recognizing an action by its effect
 * would need an argument for each action, and FoundationDB's automatic idempotency is experimental in 7.3.
 *
 * @param token uniquely identifies one attempt
 */
public record Receipt(UUID token) {
  private static final int VERSION = 1;

  /** Derives a commit receipt from a heartbeat. Its token never collides with a random token. */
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
