package dev.rollcall.runtime.dispatch;

/**
 * The kinds of tasks, each with its own executor and thread quota. Tasks that stop actors or leaders have separate
 * quotas, because the next owner takes over after at most a lease duration.
 */
public enum Purpose {
  /** Runs the application's requests, which block on the store, and the dependent stages of their futures. */
  ACTORS(4, "workers' executor"),
  /** Serves requests while stages occupy all threads of {@link #ACTORS}; see {@link RequestThreads}. */
  ACTORS_EXTRA(1, "extra request thread"),
  /** Runs the actor transactions that the member starts by itself, without an application request. */
  MOVES(4, "actors' threads"),
  /** Runs the transactions that release locks and elections, and those of failover. */
  CAMPAIGNS(4, "elections' threads"),
  /** Runs the transactions that a throttled store may block: new locks and campaigns, and the probes of admission. */
  LOCKS(4, "locks' threads"),
  /** Runs the placement strategy for migration, rebalancing and handover, one call at a time. */
  PLACEMENT(1, "placement thread"),
  /** Opens the workers of actors. */
  OPEN(16, "actors' executor"),
  /** Opens the workers that requests wait for, while other opens wait too; see {@link OpeningThreads}. */
  OPEN_EXTRA(128, "executor that opens awaited workers"),
  /** Closes the workers of actors. It is separate, so that closing never waits behind opening. */
  CLOSE(64, "executor that closes workers"),
  /** Runs the dependent stages of requests that have waited for an actor's worker. */
  HANDLERS(128, "executor of waiting requests"),
  /** Runs callbacks and dependent stages when a leadership term begins. They may block for the whole term. */
  ELECTIONS(128, "elections' threads"),
  /** Runs callbacks and dependent stages when a leadership term ends. */
  LOST(64, "threads that end terms");

  private final int quota;
  private final String label;

  Purpose(int quota, String label) {
    this.quota = quota;
    this.label = label;
  }

  /** Returns the maximum number of threads. */
  public int quota() {
    return quota;
  }

  /** Returns the executor's name in health issues and in the log. */
  String label() {
    return label;
  }
}
