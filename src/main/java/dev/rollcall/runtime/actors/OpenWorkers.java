package dev.rollcall.runtime.actors;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.runtime.core.Transactions;
import dev.rollcall.runtime.ownership.Table;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The workers of the application's {@link ActorFactory}. The machine decides when they open and close. Thread-safe. */
final class OpenWorkers {
  private final ActorFactory factory;
  private final Transactions transactions;
  private final Map<ActorId, AutoCloseable> workers = new ConcurrentHashMap<>();

  OpenWorkers(ActorFactory factory, Transactions transactions) {
    this.factory = factory;
    this.transactions = transactions;
  }

  /** Opens or closes the actor's worker, and throws what the application throws. */
  void invoke(Table.Call call) throws Exception {
    ActorId actor = call.name();
    if (call.isStart()) {
      AutoCloseable worker = factory.open(actor, transactions.fence(actor, call.claim()));
      workers.put(actor, Objects.requireNonNull(worker,
          () -> "the actor factory returned null for " + actor + "; return () -> {} if there is nothing to close"));
    } else {
      Objects.requireNonNull(workers.remove(actor), "no open worker").close();
    }
  }
}
