package dev.rollcall.tools.simulate.cluster;

/** The options of a member's builder that a simulated process sets, unless its {@link Fleet} keeps their defaults. */
public enum BuilderOption {
  /** Set to zero, so that {@code close()} stops the member without leaving. */
  LEAVE_ON_CLOSE("leaveOnClose"),
  /** Without it, a member hosts actors if it has a factory. */
  HOSTS_ACTORS("hostsActors"),
  ADDRESS("address"),
  /** Set only by a simulated application. */
  DRAIN("drain"),
  /** Without it, no rule sees the member's events. */
  LISTENER("listener"),
  /** Always set in a fleet that observes the members' steps. */
  METRICS("metrics");

  private final String method;

  BuilderOption(String method) {
    this.method = method;
  }

  /** Returns the name of the builder's method. */
  @Override
  public String toString() {
    return method;
  }
}
