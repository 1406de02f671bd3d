package dev.rollcall.testkit;

import dev.rollcall.ClusterObserver;

/**
 * An observer of a {@link TestCluster}, which closes it at the end.
 *
 * @param link the observer's connection to the store, for injecting faults
 */
public record TestObserver(ClusterObserver observer, StoreLink link) implements AutoCloseable {
  /** Closes the observer and its link, so that {@link TestCluster#awaitSettled} no longer waits for it. */
  @Override
  public void close() {
    link.close();
    observer.close();
  }
}
