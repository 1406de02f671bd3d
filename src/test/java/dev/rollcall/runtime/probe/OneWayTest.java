package dev.rollcall.runtime.probe;

import static dev.rollcall.runtime.probe.Members.A;
import static dev.rollcall.runtime.probe.Members.B;
import static dev.rollcall.runtime.probe.Members.awaitAnswer;
import static dev.rollcall.runtime.probe.Members.awaitUnanswered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.runtime.Latches;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests one-way connectivity. A peer counts as unreachable if its answer says that it cannot reach the prober. */
@Tag("realtime")
class OneWayTest {
  /** Settings with a longer timeout, for tests in which no probe may time out. */
  private static final ProbeSettings SLOW =
      Members.settings().withTimes(Duration.ofMillis(600), Duration.ofMillis(500));

  private final Members members = new Members();

  @AfterEach
  void endAll() {
    members.close();
  }

  private String closedPort() throws IOException {
    TcpProbes gone = members.joined(A);
    gone.close();
    return gone.address();
  }

  @Test
  void a_member_that_advertises_a_closed_port_sees_its_peers_as_unreachable_until_its_address_is_fixed()
      throws IOException {
    TcpProbes a = members.joined(A);
    TcpProbes b = members.joined(B);
    a.probe(Map.of(B, b.address()));
    awaitAnswer(a, B, true);
    b.probe(Map.of(A, closedPort()));
    awaitAnswer(b, A, false);
    awaitAnswer(a, B, false);
    awaitUnanswered(a, ProbeRefusal.ONE_WAY, 2);
    b.probe(Map.of(A, a.address()));
    awaitAnswer(b, A, true);
    awaitAnswer(a, B, true);
  }

  @Test
  void a_peer_stops_reporting_one_way_connectivity_once_it_no_longer_probes_this_node() throws IOException {
    TcpProbes a = members.joined(A);
    TcpProbes b = members.joined(B);
    a.probe(Map.of(B, b.address()));
    b.probe(Map.of(A, closedPort()));
    awaitAnswer(a, B, false);
    b.probe(Map.of());
    awaitAnswer(a, B, true);
  }

  @Test
  void members_that_probed_each_other_before_joining_become_reachable_after_joining() throws IOException {
    TcpProbes a = members.open(A, Members.CLUSTER, Members.settings(), Members.environment(1));
    TcpProbes b = members.open(B, Members.CLUSTER, Members.settings(), Members.environment(2));
    a.probe(Map.of(B, b.address()));
    b.probe(Map.of(A, a.address()));
    awaitAnswer(a, B, false);
    awaitAnswer(b, A, false);
    a.become(1);
    b.become(2);
    awaitAnswer(a, B, true);
    awaitAnswer(b, A, true);
  }

  /** Returns a peer that sends the given kinds of answer in order, and then repeats the last. */
  private FakePeer answering(List<ProbeFrame.Kind> kinds) throws IOException {
    FrameCodec codec = new FrameCodec(Members.SECRET);
    AtomicInteger next = new AtomicInteger();
    return new FakePeer(connection -> {
      ProbeFrame probe = codec.decode(FakePeer.readFrame(connection));
      ProbeFrame.Kind kind = kinds.get(Math.min(next.getAndIncrement(), kinds.size() - 1));
      connection.getOutputStream().write(codec.encode(
          kind == ProbeFrame.Kind.ANSWER ? probe.answer(1) : probe.oneWayAnswer(1)));
    });
  }

  @Test
  void a_peer_becomes_unreachable_after_two_consecutive_answers_that_report_one_way_connectivity() throws IOException {
    TcpProbes a = members.joined(A, SLOW);
    try (FakePeer b = answering(List.of(
        ProbeFrame.Kind.ANSWER, ProbeFrame.Kind.ONE_WAY_ANSWER, ProbeFrame.Kind.ANSWER,
        ProbeFrame.Kind.ONE_WAY_ANSWER))) {
      a.probe(Map.of(B, b.address()));
      awaitAnswer(a, B, true);
      awaitAnswer(a, B, false);
      assertThat(a.counters().answered()).as("probes that succeeded until then").isEqualTo(2);
      awaitUnanswered(a, ProbeRefusal.ONE_WAY, 4);
      assertThat(a.answered(B)).contains(false);
    }
  }

  @Test
  void a_process_that_resumes_from_a_pause_still_sees_its_peer_as_reachable() throws IOException {
    TcpProbes b = members.joined(B, SLOW);
    AtomicReference<CountDownLatch> pause = new AtomicReference<>(new CountDownLatch(0));
    RandomGenerator jitter = () -> {
      Latches.await(pause.get());
      return 0;
    };
    ProbeEnvironment real = ProbeEnvironment.real();
    TcpProbes a = members.open(A, Members.CLUSTER, SLOW,
        new ProbeEnvironment(real.clock(), jitter, real.nonces(), real.names()));
    a.become(1);
    a.probe(Map.of(B, b.address()));
    b.probe(Map.of(A, a.address()));
    awaitAnswer(a, B, true);
    awaitAnswer(b, A, true);
    CountDownLatch paused = new CountDownLatch(1);
    pause.set(paused);
    awaitAnswer(b, A, false);
    paused.countDown();
    long before = a.counters().answered();
    await("a few more answers, while b is reached").until(() -> {
      assertThat(a.answered(B)).contains(true);
      return a.counters().answered() >= before + 3;
    });
  }

  /** A later release can therefore add kinds of answer that report a fault. */
  @Test
  void an_answer_of_an_unknown_kind_counts_as_no_answer() throws IOException {
    TcpProbes a = members.joined(A);
    FrameCodec codec = new FrameCodec(Members.SECRET);
    try (FakePeer newer = new FakePeer(connection -> {
      byte[] answer = codec.encode(codec.decode(FakePeer.readFrame(connection)).answer(1));
      answer[5] = 4;
      FrameCodecTest.sign(answer);
      connection.getOutputStream().write(answer);
    })) {
      a.probe(Map.of(B, newer.address()));
      awaitAnswer(a, B, false);
      awaitUnanswered(a, ProbeRefusal.MALFORMED, 1);
    }
  }
}
