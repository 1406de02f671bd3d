package dev.rollcall.protocol.schema;

/** The part of the protocol that owns a key. Locks are elections. */
public enum Layer { MEMBERSHIP, ACTORS, ELECTIONS }
