package dev.rollcall.runtime.probe;

import dev.rollcall.text.Durations;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The settings with which a process probes its peers and answers their probes. Immutable.
 *
 * <p>A broken link is detected within {@code interval + timeout}, so keep that sum well below the lease. Choose a
 * timeout above the longest garbage collection pause, and above the second after which TCP retransmits a lost SYN. It
 * must not exceed the interval. The primary probes all members, so allow an interval of 2 ms per member.
 *
 * @param bindHost the local address or host name to listen on
 * @param port the port to listen on, or 0 for any free port
 * @param advertised the {@code host:port} that peers connect to, in which port 0 means the listening port; empty to
 *     advertise the listening address
 * @param secret the shared secret of the cluster; required unless {@code unauthenticated} is set
 * @param unauthenticated whether to accept probes and answers without a secret
 * @param asks whether to probe peers; otherwise the process only answers
 * @param interval the maximum time between the starts of two probes of a peer; jitter shortens it by up to a quarter
 * @param timeout the time allowed for an answer, including connection setup; also the time allowed for a peer to send
 *     its probe
 * @param maxConnections the maximum number of open incoming connections; beyond it, the oldest is dropped
 * @param backlog the length of the listening socket's accept queue
 */
public record ProbeSettings(
    String bindHost, int port, Optional<String> advertised, Optional<ProbeSecret> secret, boolean unauthenticated,
    boolean asks, Duration interval, Duration timeout, int maxConnections, int backlog) {

  private static final Duration SHORTEST = Duration.ofMillis(1);
  private static final Duration LONGEST = Duration.ofHours(1);

  /**
   * Returns settings for the given address, with an interval of 2 s, a timeout of 1.5 s, 256 connections and a backlog
   * of 128. Call {@link #withSecret} or {@link #withoutAuthentication} on the result.
   */
  public static ProbeSettings at(String bindHost, int port) {
    return new ProbeSettings(bindHost, port, Optional.empty(), Optional.empty(), false, true,
        Duration.ofSeconds(2), Duration.ofMillis(1500), 256, 128);
  }

  /** @throws IllegalArgumentException if a setting is out of its range. The message names the setting and the range */
  public ProbeSettings {
    Objects.requireNonNull(bindHost, "bindHost");
    require(port >= 0 && port <= 65535, "port", port, "0 to 65535, where 0 is any");
    advertised.ifPresent(address -> require(HostPort.parse(address).isPresent(), "advertised", address,
        "host:port, as in 10.0.0.5:7411 or [fd00::5]:7411"));
    require(!unauthenticated || secret.isEmpty(), "unauthenticated", true, "false if a secret is set");
    require(interval.compareTo(SHORTEST) >= 0 && interval.compareTo(LONGEST) <= 0, "interval", Durations.text(interval),
        "1 ms to 1 hour");
    require(timeout.compareTo(SHORTEST) >= 0 && timeout.compareTo(interval) <= 0, "timeout", Durations.text(timeout),
        "at least 1 ms and no longer than interval, which is " + Durations.text(interval));
    require(maxConnections >= 1, "maxConnections", maxConnections, "at least 1");
    require(backlog >= 1, "backlog", backlog, "at least 1");
  }

  /**
   * Returns a copy that advertises this {@code host:port}, whose host should be an IP address. The JVM caches DNS
   * lookups for 30 s by default, so peers would probe a restarted pod at its old address. A member cannot detect that.
   */
  public ProbeSettings withAdvertised(String address) {
    return new ProbeSettings(bindHost, port, Optional.of(address), secret, unauthenticated, asks, interval, timeout,
        maxConnections, backlog);
  }

  public ProbeSettings withSecret(ProbeSecret shared) {
    return new ProbeSettings(bindHost, port, advertised, Optional.of(shared), unauthenticated, asks, interval, timeout,
        maxConnections, backlog);
  }

  /**
   * Returns a copy that accepts probes and answers from any process that can connect. Use it only on a trusted network.
   */
  public ProbeSettings withoutAuthentication() {
    return new ProbeSettings(bindHost, port, advertised, secret, true, asks, interval, timeout, maxConnections,
        backlog);
  }

  /**
   * Returns a copy that answers probes but sends none. When enabling probes in a running cluster, all members must
   * answer probes before any member sends them.
   */
  public ProbeSettings answeringOnly() {
    return new ProbeSettings(bindHost, port, advertised, secret, unauthenticated, false, interval, timeout,
        maxConnections, backlog);
  }

  public ProbeSettings withTimes(Duration newInterval, Duration newTimeout) {
    return new ProbeSettings(bindHost, port, advertised, secret, unauthenticated, asks, newInterval, newTimeout,
        maxConnections, backlog);
  }

  public ProbeSettings withMaxConnections(int connections, int newBacklog) {
    return new ProbeSettings(bindHost, port, advertised, secret, unauthenticated, asks, interval, timeout, connections,
        newBacklog);
  }

  /**
   * Returns the secret that signs frames.
   *
   * @throws IllegalArgumentException if there is no secret and the settings are not unauthenticated
   */
  ProbeSecret signing() {
    require(unauthenticated || secret.isPresent(), "secret", "missing",
        "the same at every member (withSecret), or explicitly disabled (withoutAuthentication)");
    return secret.orElse(ProbeSecret.NONE);
  }

  private static void require(boolean holds, String setting, Object value, String bound) {
    if (!holds) {
      throw new IllegalArgumentException("probe setting " + setting + " is " + value + ", but must be " + bound);
    }
  }
}
