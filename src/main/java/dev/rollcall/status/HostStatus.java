package dev.rollcall.status;

import dev.rollcall.ActorHost;

/**
 * A process on which actors are placed. Immutable.
 *
 * @param host the process. For released actors, a placeholder that names the node that released them
 * @param placed how many actors are placed there; positive
 * @param due whether the actors are due to move: the process is gone, is leaving, or has released them
 */
public record HostStatus(ActorHost host, long placed, boolean due) {

  /** Returns whether the actors were released, because this node could not start them. */
  public boolean released() {
    return due && host.isReleased();
  }
}
