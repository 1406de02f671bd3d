package dev.rollcall.runtime.probe;

import static dev.rollcall.runtime.probe.Members.A;
import static dev.rollcall.runtime.probe.Members.awaitAnswer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that one thread handles the probes of hundreds of peers. */
@Tag("realtime")
class ManyPeersTest {
  private static final int PEERS = 500;

  private static NodeId peer(int number) {
    return NodeId.of("peer-" + number);
  }

  private static long threads(String named) {
    return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().startsWith(named)).count();
  }

  /** Returns a fake peer that answers on behalf of whichever node is probed. */
  private static FakePeer everybody() throws IOException {
    FrameCodec codec = new FrameCodec(Members.SECRET);
    return new FakePeer(connection -> {
      ProbeFrame probe = codec.decode(FakePeer.readFrame(connection));
      connection.getOutputStream().write(codec.encode(probe.answer(1)));
      connection.close();
    });
  }

  @Test
  void one_thread_probes_500_peers_even_if_half_never_answer() throws IOException {
    ProbeSettings settings = Members.settings().withTimes(Duration.ofSeconds(3), Duration.ofSeconds(2));
    try (Members members = new Members(); FakePeer everybody = everybody(); FakePeer silent = FakePeer.silent()) {
      TcpProbes a = members.joined(A, settings);
      Map<NodeId, String> addresses = new HashMap<>();
      for (int i = 0; i < PEERS; i++) {
        addresses.put(peer(i), (i % 2 == 0 ? everybody : silent).address());
      }
      a.probe(addresses);
      for (int i = 0; i < PEERS; i++) {
        awaitAnswer(a, peer(i), i % 2 == 0);
      }
      assertThat(threads("rollcall-orders-a-probes")).isEqualTo(1);
    }
    await("its thread has ended").atMost(Members.LONG_TIMEOUT).until(() -> threads("rollcall-orders-a-probes") == 0);
  }

  @Test
  void simultaneous_probes_from_500_peers_are_all_answered() throws IOException {
    try (Members members = new Members()) {
      TcpProbes a = members.joined(A, Members.longTimeouts().withMaxConnections(PEERS, PEERS));
      RawClient[] peers = new RawClient[PEERS];
      for (int i = 0; i < PEERS; i++) {
        peers[i] = new RawClient(a);
      }
      for (int i = 0; i < PEERS; i++) {
        Handshake handshake = Members.handshake(peer(i), 1);
        peers[i].send(handshake.encode(handshake.request(A)));
      }
      for (RawClient peer : peers) {
        assertThat(peer.readAll()).isNotEmpty();
        peer.close();
      }
      assertThat(threads("rollcall-orders-a-probes")).isEqualTo(1);
    }
  }

  @Test
  void twenty_members_that_all_probe_each_other_are_all_answered() throws IOException {
    try (Members members = new Members()) {
      Map<NodeId, TcpProbes> all = new HashMap<>();
      Map<NodeId, String> addresses = new HashMap<>();
      for (int i = 0; i < 20; i++) {
        all.put(peer(i), members.joined(peer(i), Members.settings().withTimes(
            Duration.ofSeconds(2), Duration.ofSeconds(2))));
        addresses.put(peer(i), all.get(peer(i)).address());
      }
      all.values().forEach(probes -> probes.probe(addresses));
      all.values().forEach(probes -> addresses.keySet().forEach(peer -> awaitAnswer(probes, peer, true)));
      assertThat(all.get(peer(0)).answered(NodeId.of("nobody"))).isEqualTo(Optional.empty());
    }
  }
}
