package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;

/**
 * The heartbeat of a node. It has no timestamp: other nodes measure how long it stays unchanged. Immutable.
 *
 * <p>A random number would tell the heartbeats of two clones apart, but format 1 has no room for it.
 *
 * <p>TLA+: the spec has no counter values. {@code heartbeat}, {@code suspicions} and {@code silent} model only the
 * results of comparing them.
 *
 * @param counter increases with each heartbeat of the incarnation
 */
public record Heartbeat(long incarnation, long counter) {
  private static final int VERSION = 1;

  public Heartbeat next() {
    return new Heartbeat(incarnation, counter + 1);
  }

  public Bytes encode() {
    return new ValueWriter(VERSION).writeLong(incarnation).writeLong(counter).toBytes();
  }

  public static Heartbeat decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION, Heartbeat::read);
  }

  static Heartbeat read(ValueReader reader) {
    return new Heartbeat(reader.readNumber("the heartbeat's incarnation", 1), reader.readNumber("its counter", 1));
  }
}
