package dev.rollcall.conformance.adopting;

import java.util.HashMap;
import java.util.Map;

/** The class under test: an expiring lock that gives each new holder a higher fencing token. */
class FencedLock {
  private String holder;
  private long token;
  private long written;
  private final Map<String, Long> held = new HashMap<>();

  /** Takes the lock if it is free. */
  boolean acquire(String client) {
    if (holder != null) {
      return false;
    }
    holder = client;
    held.put(client, ++token);
    return true;
  }

  boolean release(String client) {
    if (!client.equals(holder)) {
      return false;
    }
    holder = null;
    held.remove(client);
    return true;
  }

  /** Called when the holder's lease expires. */
  void expire() {
    holder = null;
  }

  /** Writes with the client's token, unless it is older than the token of the last write. */
  boolean write(String client) {
    long mine = held(client);
    if (mine == 0 || mine < written) {
      return false;
    }
    written = mine;
    return true;
  }

  String holder() {
    return holder;
  }

  long token() {
    return token;
  }

  long written() {
    return written;
  }

  /** Returns the client's token, or 0 if it has none. */
  long held(String client) {
    return held.getOrDefault(client, 0L);
  }

  /** Returns a deep copy, which the engine uses as a snapshot. */
  FencedLock copy() {
    return copyTo(new FencedLock());
  }

  FencedLock copyTo(FencedLock copy) {
    copy.holder = holder;
    copy.token = token;
    copy.written = written;
    copy.held.putAll(held);
    return copy;
  }
}
