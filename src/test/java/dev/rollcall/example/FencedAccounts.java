package dev.rollcall.example;

import dev.rollcall.ActorId;
import dev.rollcall.Fence;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;

/** An application's accounts. Each is an actor, and only the process that runs it changes its balance. */
record FencedAccounts(Store store) {

  /** Adds the amount to the account, and returns the new balance. */
  long deposit(ActorId account, Fence fence, long amount) {
    return store.call(transaction -> {
      fence.check(transaction);
      Bytes key = Bytes.utf8("balance/" + account);
      Bytes stored = transaction.get(key);
      long balance = (stored == null ? 0 : Long.parseLong(stored.toUtf8())) + amount;
      transaction.set(key, Bytes.utf8(Long.toString(balance)));
      return balance;
    });
  }
}
