package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;

/** The value of a key that is only present or absent. It is stored as no bytes. */
public enum Flag {
  SET;

  static Flag decode(Bytes key, Bytes value) {
    if (value.length() > 0) {
      throw Damage.of(key, "has " + value.length() + " bytes, but must have none");
    }
    return SET;
  }
}
