package dev.rollcall.runtime.probe;

import static org.awaitility.Awaitility.await;

import dev.rollcall.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** A fixture that opens {@link TcpProbes} on the loopback interface and closes them all at the end of a test. */
final class Members implements AutoCloseable {
  static final String CLUSTER = "orders";
  static final NodeId A = NodeId.of("a");
  static final NodeId B = NodeId.of("b");
  static final NodeId C = NodeId.of("c");
  static final ProbeSecret SECRET = secret("a secret that the members share.");
  static final Duration INTERVAL = Duration.ofMillis(200);
  /** Also limits waits under {@link #longTimeouts}, so that the next periodic probe cannot satisfy them. */
  static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

  private final List<TcpProbes> opened = new ArrayList<>();

  static ProbeSecret secret(String text) {
    return ProbeSecret.of(text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns settings with a free loopback port, the shared secret, and a short interval and timeout. */
  static ProbeSettings settings() {
    return ProbeSettings.at("127.0.0.1", 0).withSecret(SECRET).withTimes(INTERVAL, INTERVAL);
  }

  /** Returns settings with a long interval and timeout, for tests in which no probe may time out. */
  static ProbeSettings longTimeouts() {
    return settings().withTimes(LONG_TIMEOUT, LONG_TIMEOUT);
  }

  static ProbeEnvironment environment(long seed) {
    ProbeEnvironment real = ProbeEnvironment.real();
    return new ProbeEnvironment(real.clock(), new SplittableRandom(seed), real.nonces(), real.names());
  }

  /** Starts a node's probe service and marks the node as joined, so that it answers probes. */
  TcpProbes joined(NodeId node, ProbeSettings settings) throws IOException {
    TcpProbes probes = open(node, CLUSTER, settings, environment(1));
    probes.become(1);
    return probes;
  }

  TcpProbes joined(NodeId node) throws IOException {
    return joined(node, settings());
  }

  TcpProbes open(NodeId node, String cluster, ProbeSettings settings, ProbeEnvironment environment)
      throws IOException {
    TcpProbes probes = TcpProbes.open(node, cluster, settings, environment);
    opened.add(probes);
    return probes;
  }

  /** Returns a handshake that creates valid frames on behalf of the given node. */
  static Handshake handshake(NodeId node, long incarnation) {
    return new Handshake(node, CLUSTER, () -> incarnation, peer -> false, new FrameCodec(SECRET),
        new SplittableRandom(1));
  }

  static void awaitAnswer(TcpProbes prober, NodeId peer, boolean answered) {
    await("a probe of " + peer + " answered: " + answered).atMost(LONG_TIMEOUT)
        .until(() -> prober.answered(peer).equals(Optional.of(answered)));
  }

  /** Waits until at least {@code count} probes have failed for the given reason. */
  static void awaitUnanswered(TcpProbes prober, ProbeRefusal reason, int count) {
    await(count + " probes unanswered: " + reason + ", of " + counts(prober)).atMost(LONG_TIMEOUT)
        .until(() -> prober.counters().unanswered(reason) >= count);
  }

  static void awaitRefused(TcpProbes responder, ProbeRefusal reason, long count) {
    await(count + " connections refused: " + reason + ", of " + counts(responder)).atMost(LONG_TIMEOUT)
        .until(() -> responder.counters().refused(reason) >= count);
  }

  /** Formats all probe counters for a failure message. */
  static String counts(TcpProbes probes) {
    ProbeCounters counters = probes.counters();
    Map<ProbeRefusal, String> reasons = Arrays.stream(ProbeRefusal.values())
        .filter(r -> counters.refused(r) + counters.unanswered(r) > 0)
        .collect(Collectors.toMap(
            r -> r, r -> counters.refused(r) + " refused, " + counters.unanswered(r) + " unanswered"));
    return counters.accepted() + " accepted, " + counters.answered() + " answered, " + reasons;
  }

  @Override
  public void close() {
    opened.forEach(TcpProbes::close);
  }
}
