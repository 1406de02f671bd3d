package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.tools.history.Name;

/** The ways in which an application works under a name. Each has a start and a stop callback in a {@link Script}. */
enum WorkKind {
  /** An actor, with a factory's {@code open} and the worker's {@code close}. */
  WORKER,
  /** The same on an {@code actorExecutor}. */
  WORKER_ON_EXECUTOR,
  /** A campaign, with {@code gained} and {@code lost}. */
  LEADER,
  /** A job of {@code whileLeading}, which stops when it is interrupted. */
  JOB,
  /** A service of {@code openWhileLeading}. */
  SERVICE,
  /** A thread that holds a lock, and closes it after its stop callback. */
  LOCK;

  boolean isActor() {
    return this == WORKER || this == WORKER_ON_EXECUTOR;
  }

  /** Returns the name under which the store records the owner. */
  Name stored(String name) {
    return isActor() ? Name.actor(name) : this == LOCK ? Name.lock(name) : Name.election(name);
  }
}
