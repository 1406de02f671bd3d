package dev.rollcall.runtime.probe;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Probes each peer periodically, on an independent schedule. Confined to the selector thread.
 *
 * <p>Each probe opens a new connection, because an old one could hide a partition.
 */
final class Prober {
  private final Handshake handshake;
  private final SelectorLoop loop;
  private final Resolver resolver;
  private final ProbeSchedule schedule;
  private final long timeoutNanos;
  private final ProbeCounters counters;
  private final Map<Peer, Probing> probed = new HashMap<>();

  Prober(Handshake handshake, SelectorLoop loop, Resolver resolver, ProbeSchedule schedule, Duration timeout,
      ProbeCounters counters) {
    this.handshake = handshake;
    this.loop = loop;
    this.resolver = resolver;
    this.schedule = schedule;
    this.timeoutNanos = timeout.toNanos();
    this.counters = counters;
  }

  /** Sets the peers to probe, and stops all other probes. */
  void probe(Collection<Peer> peers) {
    Set<Peer> wanted = Set.copyOf(peers);
    probed.entrySet().removeIf(entry -> {
      boolean removed = !wanted.contains(entry.getKey());
      if (removed) {
        entry.getValue().stop();
      }
      return removed;
    });
    List<Probing> added = new ArrayList<>();
    for (Peer peer : peers) {
      if (!probed.containsKey(peer)) {
        Probing probing = new Probing(peer);
        probed.put(peer, probing);
        added.add(probing);
      }
    }
    // Start probing only after all peers are added, because the probe delays depend on the number of peers.
    added.forEach(Probing::start);
  }

  /** Restarts probing after a selector loop failure. Results may be stale, so all peers start as unreachable. */
  void restart(Collection<Peer> peers) {
    peers.forEach(peer -> peer.recordResult(Peer.Result.UNANSWERED));
    probed.values().forEach(Probing::stop);
    probed.clear();
    probe(peers);
  }

  /** Probes one peer repeatedly until stopped, with one probe at a time. */
  private final class Probing implements OutboundProbe.ProbeCallback {
    private final Peer peer;
    private final PeerAddress address;
    private long begunNanos;
    /** The timer for the current probe's timeout, or for the start of the next probe. */
    private TimerQueue.@Nullable ScheduledTask next;
    private boolean inFlight;
    private @Nullable OutboundProbe connection;

    Probing(Peer peer) {
      this.peer = peer;
      this.address = new PeerAddress(peer.address());
    }

    void start() {
      next = loop.timers().at(loop.now() + schedule.firstPauseNanos(probed.size()), this::begin);
    }

    void stop() {
      inFlight = false;
      if (next != null) {
        loop.timers().cancel(next);
      }
      if (connection != null) {
        connection.close();
        connection = null;
      }
    }

    private void begin() {
      begunNanos = loop.now();
      inFlight = true;
      next = loop.timers().at(begunNanos + timeoutNanos, () -> unanswered(ProbeRefusal.TOO_SLOW));
      // The lookup runs on a resolver thread, which posts its result back to the selector thread.
      address.beginLookup().ifPresent(host -> resolver.lookUp(host, found -> loop.post(() -> {
        address.found(found);
        peer.recordLookup(found.isPresent());
        if (inFlight && connection == null) {
          connect();
        }
      })));
      connect();
    }

    private void connect() {
      Optional<InetSocketAddress> to = address.known();
      if (to.isEmpty()) {
        if (!address.isLookingUp()) {
          unanswered(ProbeRefusal.NO_ADDRESS);
        }
        return;
      }
      try {
        connection = new OutboundProbe(to.get(), handshake.request(peer.node()), handshake, loop, this);
      } catch (IOException e) {
        unanswered(ProbeRefusal.NO_CONNECTION);
      }
    }

    @Override
    public void answered(boolean mutual) {
      if (loop.now() - begunNanos > timeoutNanos) {
        unanswered(ProbeRefusal.TOO_SLOW);
      } else if (mutual) {
        counters.countAnswered();
        end(Peer.Result.MUTUAL);
      } else {
        counters.countUnanswered(ProbeRefusal.ONE_WAY);
        end(Peer.Result.ONE_WAY);
      }
    }

    @Override
    public void unanswered(ProbeRefusal reason) {
      counters.countUnanswered(reason);
      address.markStale();
      end(Peer.Result.UNANSWERED);
    }

    private void end(Peer.Result result) {
      stop();
      ProbeSchedule pace = schedule.of(probed.size());
      long pause = peer.recordResult(result) ? pace.pauseNanos() : pace.recheckPauseNanos();
      next = loop.timers().at(begunNanos + pause, this::begin);
    }
  }

  /**
   * Caches a peer's resolved address. The host name is resolved initially and after each unanswered probe; the cached
   * address stays in use until a lookup succeeds. Not thread-safe.
   */
  private static final class PeerAddress {
    private final Optional<HostPort> address;
    private Optional<InetAddress> host;
    private boolean stale;
    private boolean lookingUp;

    /** @param address the address in the node's record; may be empty */
    PeerAddress(String address) {
      this.address = HostPort.parse(address).filter(parsed -> parsed.port() > 0);
      this.host = this.address.flatMap(HostPort::literal);
      this.stale = this.address.isPresent() && host.isEmpty();
    }

    Optional<InetSocketAddress> known() {
      return host.map(found -> new InetSocketAddress(found, address.orElseThrow().port()));
    }

    boolean isLookingUp() {
      return lookingUp;
    }

    /** Returns the host to look up, if a lookup is needed and none is running. The caller must then do the lookup. */
    Optional<String> beginLookup() {
      if (!stale || lookingUp) {
        return Optional.empty();
      }
      lookingUp = true;
      return address.map(HostPort::host);
    }

    void found(Optional<InetAddress> found) {
      lookingUp = false;
      if (found.isPresent()) {
        host = found;
        stale = false;
      }
    }

    /** Requests a new DNS lookup after an unanswered probe, because the host name may have another address now. */
    void markStale() {
      stale = address.isPresent() && address.get().literal().isEmpty();
    }
  }
}
