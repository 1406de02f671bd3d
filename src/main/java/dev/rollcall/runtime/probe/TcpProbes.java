package dev.rollcall.runtime.probe;

import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.runtime.loop.FailureLog;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Probes over TCP, in frames signed with the cluster's secret; docs/guides/probes.md describes them. It uses one thread for
 * all peers, and up to four more while it looks up host names. Thread-safe.
 *
 * <p>Only the latest probe counts: after one lost probe, a peer is not reached until the next probe. Waiting for two
 * lost probes would also hide a partition for longer. If probes are lost, use a longer timeout: TCP itself sends lost
 * packets again. There is one exception. A peer that answers, but says that it gets no answers, is asked twice. After a
 * pause of this process all peers say this, until they have probed it again.
 *
 * <p>After a failure of the thread, no peer counts as having answered, and all peers are probed again after a pause.
 * {@link #complaint} reports it meanwhile.
 */
public final class TcpProbes implements PeerProbes {
  private final String address;
  private final boolean asks;
  private final ProbeCounters counters = new ProbeCounters();
  private final SelectorLoop loop;
  private final Resolver resolver;
  private final Prober prober;
  private volatile long incarnation;
  private volatile Map<NodeId, Peer> peers = Map.of();

  /**
   * Listens from now on. Answers no probes until {@link #become} sets the incarnation.
   *
   * @param self the node of this process
   * @param cluster the name of its cluster, in the form of a node id
   * @throws IllegalArgumentException if the name of the cluster is invalid, if there is no secret and the settings are
   *     not unauthenticated, or if peers would not know where to connect
   * @throws IOException if it cannot listen; the message says where and why
   */
  public static TcpProbes open(NodeId self, String cluster, ProbeSettings settings) throws IOException {
    return open(self, cluster, settings, ProbeEnvironment.real());
  }

  /** As {@link #open(NodeId, String, ProbeSettings)}, with a clock and randomness from the caller. */
  public static TcpProbes open(NodeId self, String cluster, ProbeSettings settings, ProbeEnvironment environment)
      throws IOException {
    ProbeSecret secret = settings.signing();
    String name = NodeId.of(cluster).value();
    ServerSocketChannel server = listen(settings);
    try {
      TcpProbes probes = new TcpProbes(self, name, settings, environment, secret, server);
      probes.loop.start();
      return probes;
    } catch (Throwable e) {
      server.close();
      throw e;
    }
  }

  private TcpProbes(NodeId self, String cluster, ProbeSettings settings, ProbeEnvironment environment,
      ProbeSecret secret, ServerSocketChannel server) throws IOException {
    Handshake handshake = new Handshake(
        self, cluster, () -> incarnation, this::isUnanswered, new FrameCodec(secret), environment.nonces());
    ProbeSchedule schedule = new ProbeSchedule(settings.interval().toNanos(), environment.jitter());
    String thread = "rollcall-" + cluster + "-" + self + "-probes";
    this.address = advertised(settings, (InetSocketAddress) server.getLocalAddress());
    this.asks = settings.asks();
    this.loop = new SelectorLoop(thread, environment.clock(), this::recover,
        new FailureLog(LoggerFactory.getLogger(TcpProbes.class), "cluster=" + cluster + " node=" + self));
    this.resolver = new Resolver(thread + "-names", environment.names(), environment.clock(), settings.timeout());
    this.prober = new Prober(handshake, loop, resolver, schedule, settings.timeout(), counters);
    new Responder(handshake, server, server::accept, loop, settings, counters);
  }

  private static ServerSocketChannel listen(ProbeSettings settings) throws IOException {
    InetSocketAddress at = new InetSocketAddress(settings.bindHost(), settings.port());
    String where = "cannot listen for probes at " + settings.bindHost() + ", port " + settings.port() + ": ";
    if (at.isUnresolved()) {
      throw new UnknownHostException(where + "unknown host. Set bindHost to an address of this machine");
    }
    ServerSocketChannel server = ServerSocketChannel.open();
    try {
      return server.bind(at, settings.backlog());
    } catch (IOException e) {
      server.close();
      throw new IOException(where + e.getMessage() + ". Set bindHost to an address of this machine, and port to a "
          + "free port, or to 0 for any", e);
    }
  }

  private static String advertised(ProbeSettings settings, InetSocketAddress bound) {
    if (settings.advertised().isEmpty() && bound.getAddress().isAnyLocalAddress()) {
      throw new IllegalArgumentException("probe setting bindHost is " + settings.bindHost() + ", which is every "
          + "address of this machine; set advertised to the address that peers shall use");
    }
    HostPort told = settings.advertised().flatMap(HostPort::parse).orElse(HostPort.of(bound));
    return (told.port() == 0 ? told.withPort(bound.getPort()) : told).toString();
  }

  /** Returns where peers find this process, {@code host:port}. Use it as the address in the node's record. */
  public String address() {
    return address;
  }

  /** Returns the results of probes so far. */
  public ProbeCounters counters() {
    return counters;
  }

  @Override
  public boolean asks() {
    return asks;
  }

  @Override
  public void become(long next) {
    if (next < 0) {
      throw new IllegalArgumentException("incarnation is " + next + ", but must be 0 or the incarnation of a join");
    }
    incarnation = next;
  }

  @Override
  public synchronized void probe(Map<NodeId, String> addresses) {
    if (!asks) {
      return;
    }
    Map<NodeId, Peer> next = new HashMap<>();
    addresses.forEach((node, at) -> {
      Peer before = peers.get(node);
      next.put(node, before != null && before.address().equals(at) ? before : new Peer(node, at));
    });
    peers = Map.copyOf(next);
    loop.post(() -> prober.probe(next.values()));
  }

  @Override
  public Optional<Boolean> answered(NodeId node) {
    Peer peer = peers.get(node);
    return peer == null ? Optional.empty() : peer.reached();
  }

  /** Does not depend on what the peer says. Otherwise two members could keep each other unreached forever. */
  private boolean isUnanswered(NodeId node) {
    Peer peer = peers.get(node);
    return peer != null && peer.isUnanswered();
  }

  private void recover() {
    prober.restart(peers.values());
  }

  @Override
  public Optional<String> complaint() {
    return loop.failure().map(thrown -> "the thread for probes fails: " + thrown).or(resolver::complaint);
  }

  @Override
  public synchronized void close() {
    peers = Map.of();
    resolver.close();
    loop.close();
  }
}
