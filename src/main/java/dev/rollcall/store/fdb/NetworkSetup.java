package dev.rollcall.store.fdb;

import com.apple.foundationdb.FDBException;
import com.apple.foundationdb.NetworkOptions;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Passes {@link FdbNetwork} settings to FoundationDB's client, and reports settings that cannot take effect. The client
 * reads most network options once, when its network starts, and silently ignores later changes.
 *
 * @param owned whether Rollcall started the client. Otherwise the application may have set options that Rollcall cannot
 *     query
 * @param environment the environment variables, which can also set client options
 */
record NetworkSetup(NetworkOptions options, boolean owned, Map<String, String> environment, Consumer<String> warnings) {
  private static final int INVALID_OPTION_VALUE = 2006;
  private static final int INVALID_OPTION = 2007;
  private static final String RETRY_DELAY = "future_version_retry_delay";
  private static final Pattern SETS_RETRY_DELAY = Pattern.compile("(^|:)" + RETRY_DELAY + "=");

  /**
   * @param clusterUsesTls whether the coordinators of the first store are listed with {@code :tls}
   * @throws IllegalArgumentException if external clients are configured after the network has started
   */
  void apply(FdbNetwork network, boolean clusterUsesTls) {
    if (networkRuns()) {
      reportLate(network);
    } else {
      reportUntrusted(network, clusterUsesTls);
    }
    network.tls().ifPresent(tls -> {
      options.setTLSCertPath(tls.certificate().toString());
      options.setTLSKeyPath(tls.key().toString());
      tls.ca().ifPresent(ca -> options.setTLSCaPath(ca.toString()));
      tls.verifyPeers().ifPresent(rules -> options.setTLSVerifyPeers(rules.getBytes(StandardCharsets.UTF_8)));
      tls.password().ifPresent(options::setTLSPassword);
    });
    network.traceDirectory().ifPresent(directory -> options.setTraceEnable(directory.toString()));
    network.externalClients().ifPresent(directory -> options.setExternalClientDirectory(directory.toString()));
    knobs(network).forEach((name, value) -> options.setKnob(name + "=" + value));
  }

  /**
   * Returns whether the client's network has started. The binding cannot be asked directly, so this method tries to set
   * the number of client threads to zero. That fails harmlessly, with "invalid option value" before the start and
   * "invalid option" after it.
   */
  private boolean networkRuns() {
    try {
      options.setClientThreadsPerVersion(0);
      return false;
    } catch (FDBException e) {
      if (e.getCode() != INVALID_OPTION && e.getCode() != INVALID_OPTION_VALUE) {
        throw e;
      }
      return e.getCode() == INVALID_OPTION;
    }
  }

  /**
   * Reports network settings that come too late, because the client's network has started. Most cause only a warning,
   * since the application may have applied the same settings itself.
   */
  private void reportLate(FdbNetwork network) {
    String late = "the application has already started FoundationDB's network, so ";
    String advice = ". Set that where the application starts the client, with FDB.options() or the client's "
        + "environment variables, and remove it from the store's FdbNetwork";
    if (network.externalClients().isPresent()) {
      throw new IllegalArgumentException(late + "the store cannot add external clients" + advice);
    }
    if (network.tls().isPresent()) {
      warnings.accept(late + "the store's TLS configuration is ignored, including its rules for peers" + advice);
    }
    if (network.traceDirectory().isPresent()) {
      warnings.accept(late + "the store's trace directory is ignored if the client already writes traces" + advice);
    }
  }

  private void reportUntrusted(FdbNetwork network, boolean clusterUsesTls) {
    if (network.tls().filter(tls -> tls.refusesAllPeers(environment)).isPresent()) {
      warnings.accept("the TLS settings name no certificate authorities, and "
          + "FoundationDB's client trusts none by itself, not even "
          + "the system's: with coordinators that are listed with :tls, every transaction will fail (1031). Set ca");
    }
    if (owned && network.tls().isEmpty() && clusterUsesTls && FdbNetwork.Tls.leavesTrustUnset(environment)) {
      warnings.accept("the coordinators are listed with :tls, but this store starts FoundationDB's network without a "
          + "TLS configuration, and the client ignores one that is set later: every transaction will fail (1031). Use "
          + "FdbNetwork.withTls, or set the TLS options of FDB.options() before you open the store");
    }
  }

  private Map<String, String> knobs(FdbNetwork network) {
    Map<String, String> knobs = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    if (owned && !SETS_RETRY_DELAY.matcher(environment.getOrDefault("FDB_NETWORK_OPTION_KNOB", "")).find()) {
      // Shorten the retry delay, because it slows down watches. A server reports a change before its commit completes,
      // so the client waits for this delay before firing the watch. The default of 10 ms would be a quarter of the
      // handover time.
      knobs.put(RETRY_DELAY, "0.002");
    }
    knobs.putAll(network.knobs());
    return knobs;
  }
}
