package dev.rollcall.store.fdb;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The process-wide settings of the FoundationDB client. The client has one network thread, which starts with the first
 * store and cannot be restarted. The client also reads each of its network options from the environment:
 * {@code FDB_NETWORK_OPTION_} and the name of the option in capitals; a setting here takes precedence. Immutable.
 *
 * <p>The client reads its TLS settings only when the network starts. If the application has opened a database before
 * the first store, the store logs a warning that {@code tls} is ignored, and rejects {@code externalClients}.
 *
 * @param apiVersion the version of the client's API; at least 610, and at most that of the oldest client library in use
 * @param tls certificates, for a cluster whose coordinators are listed with {@code :tls}
 * @param traceDirectory where the client writes its own trace files; empty for no trace files
 * @param externalClients a directory of additional client libraries for the multi-version client, which lets a process
 *     connect to clusters of other versions and keep running during an upgrade
 * @param knobs client knobs by name, for expert use. If Rollcall starts the client, it lowers
 *     {@code future_version_retry_delay} to 0.002 so that watches fire sooner, unless that is set here or in
 *     {@code FDB_NETWORK_OPTION_KNOB}. The application's own retries after errors 1007 and 1009 use the same delay
 */
public record FdbNetwork(
    int apiVersion, Optional<Tls> tls, Optional<Path> traceDirectory, Optional<Path> externalClients,
    SortedMap<String, String> knobs) {

  /** API version 7.3, and the defaults for all other settings. */
  public static final FdbNetwork DEFAULT =
      new FdbNetwork(730, Optional.empty(), Optional.empty(), Optional.empty(), new TreeMap<>());

  /** The oldest version in which timeouts survive a retry and versionstamped keys have a 4-byte offset. */
  private static final int OLDEST_API = 610;

  /**
   * The mutual TLS configuration of the FoundationDB client. The client reads the files at startup and checks them for
   * changes every 12 hours.
   *
   * <p>To rotate certificates, replace the files at least a day before they expire, or restart the process. A rejected
   * certificate looks like a timeout (error 1031); only the trace files show the cause.
   *
   * @param certificate the certificate chain of this process, in PEM format
   * @param key the private key of this process, in PEM format
   * @param ca the CA certificates for verifying peers, in PEM format. The client does not use the system's trust store.
   *     If this is empty, it rejects every peer, unless {@code FDB_TLS_CA_FILE} is set in the environment or
   *     {@code verifyPeers} contains {@code Check.Valid=0}
   * @param verifyPeers the peer verification rules, in FoundationDB's syntax; empty to accept any valid chain
   * @param password the password of the private key
   */
  public record Tls(
      Path certificate, Path key, Optional<Path> ca, Optional<String> verifyPeers, Optional<String> password) {

    /** The environment variables that configure the client's certificate authorities. */
    private static final Set<String> AUTHORITIES =
        Set.of("FDB_TLS_CA_FILE", "FDB_NETWORK_OPTION_TLS_CA_PATH", "FDB_NETWORK_OPTION_TLS_CA_BYTES");
    private static final Set<String> PEER_RULES = Set.of("FDB_TLS_VERIFY_PEERS", "FDB_NETWORK_OPTION_TLS_VERIFY_PEERS");

    /** Returns whether the client refuses every peer with these settings. */
    boolean refusesAllPeers(Map<String, String> environment) {
      return ca.isEmpty() && verifyPeers.filter(rules -> rules.contains("Check.Valid=0")).isEmpty()
          && Collections.disjoint(environment.keySet(), AUTHORITIES);
    }

    /** Returns whether the environment sets neither certificate authorities nor peer verification rules. */
    static boolean leavesTrustUnset(Map<String, String> environment) {
      return Collections.disjoint(environment.keySet(), AUTHORITIES)
          && Collections.disjoint(environment.keySet(), PEER_RULES);
    }

    /** Returns a description that omits the password. */
    @Override
    public String toString() {
      return "Tls[certificate=" + certificate + ", key=" + key + ", ca=" + ca + ", verifyPeers=" + verifyPeers + "]";
    }
  }

  public FdbNetwork {
    Objects.requireNonNull(tls, "tls");
    Objects.requireNonNull(traceDirectory, "traceDirectory");
    Objects.requireNonNull(externalClients, "externalClients");
    knobs = Collections.unmodifiableSortedMap(new TreeMap<>(knobs));
    requireApiVersion(apiVersion);
  }

  static void requireApiVersion(int version) {
    if (version < OLDEST_API) {
      throw new IllegalArgumentException("API version " + version + " is too old; the oldest is " + OLDEST_API);
    }
  }

  public FdbNetwork withApiVersion(int version) {
    return new FdbNetwork(version, tls, traceDirectory, externalClients, knobs);
  }

  public FdbNetwork withTls(Tls certificates) {
    return new FdbNetwork(apiVersion, Optional.of(certificates), traceDirectory, externalClients, knobs);
  }

  public FdbNetwork withTraceDirectory(Path directory) {
    return new FdbNetwork(apiVersion, tls, Optional.of(directory), externalClients, knobs);
  }

  public FdbNetwork withExternalClients(Path directory) {
    return new FdbNetwork(apiVersion, tls, traceDirectory, Optional.of(directory), knobs);
  }

  public FdbNetwork withKnob(String name, String value) {
    SortedMap<String, String> more = new TreeMap<>(knobs);
    more.put(name, value);
    return new FdbNetwork(apiVersion, tls, traceDirectory, externalClients, more);
  }
}
