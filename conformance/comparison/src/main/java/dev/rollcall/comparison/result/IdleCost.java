package dev.rollcall.comparison.result;

/**
 * The store load and CPU usage of one product's idle candidates.
 *
 * @param requestsPerSecond the store's request rate with the candidates
 * @param baselineRequestsPerSecond its rate without any client: FoundationDB runs transactions of its own
 * @param commitsPerSecond the store's commit rate with the candidates
 * @param baselineCommitsPerSecond its commit rate without any client
 * @param cpuPercent the CPU time of all candidates together, in percent of one core
 */
public record IdleCost(double requestsPerSecond, double baselineRequestsPerSecond, double commitsPerSecond,
    double baselineCommitsPerSecond, double cpuPercent) {
  /** Returns the candidates' store requests per second, excluding the store's internal requests. */
  public double addedRequestsPerSecond() {
    return requestsPerSecond - baselineRequestsPerSecond;
  }

  /** Returns the candidates' commits per second, excluding the store's internal commits. */
  public double addedCommitsPerSecond() {
    return commitsPerSecond - baselineCommitsPerSecond;
  }
}
