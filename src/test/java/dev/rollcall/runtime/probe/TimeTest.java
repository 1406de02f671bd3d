package dev.rollcall.runtime.probe;

import static dev.rollcall.runtime.probe.Members.A;
import static dev.rollcall.runtime.probe.Members.B;
import static dev.rollcall.runtime.probe.Members.awaitAnswer;
import static dev.rollcall.runtime.probe.Members.awaitRefused;
import static dev.rollcall.runtime.probe.Members.awaitUnanswered;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests probe timeouts with a manual clock. */
class TimeTest {
  private static final Duration INTERVAL = Duration.ofSeconds(20);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TICK = Duration.ofNanos(1);

  private final ManualClock clock = new ManualClock();
  private final Members members = new Members();

  @AfterEach
  void endAll() {
    members.close();
  }

  /** Starts a probe service on the manual clock, without jitter: it probes immediately, then once per interval. */
  private TcpProbes open(NodeId node) throws IOException {
    ProbeEnvironment real = ProbeEnvironment.real();
    TcpProbes probes = members.open(node, Members.CLUSTER, Members.settings().withTimes(INTERVAL, TIMEOUT),
        new ProbeEnvironment(clock, () -> 0, real.nonces(), real.names()));
    probes.become(1);
    return probes;
  }

  /** Advances the clock and wakes the selector loop, so that due timers run. */
  private void advance(TcpProbes probes, Duration by, Map<NodeId, String> peers) {
    clock.advance(by);
    probes.probe(peers);
  }

  /** Returns a peer that queues its connections, so that the test decides when to answer. */
  private static FakePeer hesitant(BlockingQueue<Socket> asked) throws IOException {
    return new FakePeer(asked::add);
  }

  private static void answer(Socket connection, byte[] question) throws IOException, FrameRefusedException {
    connection.getOutputStream().write(Members.handshake(B, 1).answer(question));
  }

  @Test
  void an_answer_is_accepted_only_within_the_timeout() throws Exception {
    BlockingQueue<Socket> asked = new LinkedBlockingQueue<>();
    try (FakePeer peer = hesitant(asked)) {
      TcpProbes a = open(A);
      Map<NodeId, String> peers = Map.of(B, peer.address());
      a.probe(peers);
      Socket first = asked.take();
      byte[] question = FakePeer.readFrame(first);
      clock.advance(TIMEOUT.minus(TICK));
      answer(first, question);
      awaitAnswer(a, B, true);
      advance(a, INTERVAL.minus(TIMEOUT).plus(TICK), peers);
      Socket second = asked.take();
      question = FakePeer.readFrame(second);
      clock.advance(TIMEOUT.plus(TICK));
      answer(second, question);
      awaitAnswer(a, B, false);
      awaitUnanswered(a, ProbeRefusal.TOO_SLOW, 1);
    }
  }

  @Test
  void a_probe_result_stays_in_effect_until_the_next_probe_finishes() throws Exception {
    BlockingQueue<Socket> asked = new LinkedBlockingQueue<>();
    try (FakePeer peer = hesitant(asked)) {
      TcpProbes a = open(A);
      Map<NodeId, String> peers = Map.of(B, peer.address());
      a.probe(peers);
      Socket first = asked.take();
      answer(first, FakePeer.readFrame(first));
      awaitAnswer(a, B, true);
      advance(a, INTERVAL, peers);
      Socket second = asked.take();
      FakePeer.readFrame(second);
      assertThat(a.answered(B)).contains(true);
      advance(a, TIMEOUT, peers);
      awaitAnswer(a, B, false);
      assertThat(second.getInputStream().read()).as("the connection is given up").isEqualTo(-1);
      advance(a, INTERVAL.minus(TIMEOUT), peers);
      Socket third = asked.take();
      answer(third, FakePeer.readFrame(third));
      awaitAnswer(a, B, true);
    }
  }

  @Test
  void removing_a_peer_cancels_its_probe_in_flight() throws Exception {
    BlockingQueue<Socket> asked = new LinkedBlockingQueue<>();
    try (FakePeer peer = hesitant(asked)) {
      TcpProbes a = open(A);
      a.probe(Map.of(B, peer.address()));
      Socket connection = asked.take();
      FakePeer.readFrame(connection);
      a.probe(Map.of());
      assertThat(connection.getInputStream().read()).isEqualTo(-1);
      assertThat(a.answered(B)).isEmpty();
      assertThat(a.counters().unanswered(ProbeRefusal.TOO_SLOW)).isZero();
    }
  }

  @Test
  void a_client_cannot_extend_its_connection_timeout_by_sending_one_byte_at_a_time() throws IOException {
    TcpProbes b = open(B);
    Handshake a = Members.handshake(A, 1);
    byte[] probe = a.encode(a.request(B));
    try (RawClient slow = new RawClient(b); RawClient member = new RawClient(b)) {
      slow.send(Arrays.copyOf(probe, 4));
      member.send(probe);
      assertThat(member.readAll()).as("connections are taken in their order").isNotEmpty();
      clock.advance(TIMEOUT.minus(TICK));
      slow.send(Arrays.copyOfRange(probe, 4, 5));
      advance(b, TICK, Map.of());
      assertThat(slow.readAll()).isEmpty();
    }
    awaitRefused(b, ProbeRefusal.TOO_SLOW, 1);
  }

  @Test
  void a_connection_whose_probe_was_answered_is_not_counted_as_timed_out_later() throws IOException {
    TcpProbes b = open(B);
    assertAnswered(b);
    advance(b, TIMEOUT.plus(TICK), Map.of());
    assertAnswered(b);
    assertAnswered(b);
    assertThat(b.counters().refused(ProbeRefusal.TOO_SLOW)).isZero();
  }

  private static void assertAnswered(TcpProbes b) throws IOException {
    Handshake a = Members.handshake(A, 1);
    try (RawClient member = new RawClient(b)) {
      member.send(a.encode(a.request(B)));
      assertThat(member.readAll()).isNotEmpty();
    }
  }
}
