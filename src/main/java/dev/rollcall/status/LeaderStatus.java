package dev.rollcall.status;

import dev.rollcall.ActorHost;
import java.util.List;

/**
 * A process that leads elections. Immutable.
 *
 * @param process the process
 * @param led how many elections it leads; positive
 * @param elections their names, in order; empty if the cluster has more than {@link #MOST_NAMED} elections
 * @param lost whether another candidate may take them over: the process is gone, is leaving or has enough failure
 *     votes
 */
public record LeaderStatus(ActorHost process, long led, List<String> elections, boolean lost) {
  /** The maximum number of elections in a cluster for which names are reported. */
  public static final int MOST_NAMED = 20;

  public LeaderStatus {
    elections = List.copyOf(elections);
  }
}
