package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import java.util.function.Function;

/** The stored encoding of the values of one type. Immutable. */
record Codec<V>(Function<V, Bytes> encoder, Decoder<V> decoder) {
  /** A positive number. */
  static final Codec<Long> NUMBER = new Codec<>(StoredNumber::encode, StoredNumber::decode);

  /** An empty value: only the presence of the key matters. */
  static final Codec<Flag> FLAG = new Codec<>(flag -> Bytes.EMPTY, Flag::decode);

  interface Decoder<V> {
    /** @throws dev.rollcall.DamagedValueException with the given key, if the value is malformed */
    V decode(Bytes key, Bytes value);
  }
}
