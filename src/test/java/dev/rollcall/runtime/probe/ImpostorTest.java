package dev.rollcall.runtime.probe;

import static dev.rollcall.runtime.probe.Members.A;
import static dev.rollcall.runtime.probe.Members.B;
import static dev.rollcall.runtime.probe.Members.C;
import static dev.rollcall.runtime.probe.Members.awaitAnswer;
import static dev.rollcall.runtime.probe.Members.awaitRefused;
import static dev.rollcall.runtime.probe.Members.awaitUnanswered;
import static dev.rollcall.runtime.probe.Members.environment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an answer is accepted only from the probed node, and only with the shared secret. */
@Tag("realtime")
class ImpostorTest {
  private static final ProbeSecret OTHER_SECRET = Members.secret("a secret of somebody else.......");

  private final Members members = new Members();

  @AfterEach
  void endAll() {
    members.close();
  }

  @Test
  void members_with_different_secrets_do_not_answer_each_other() throws IOException {
    TcpProbes a = members.joined(A);
    TcpProbes b = members.joined(B, Members.settings().withSecret(OTHER_SECRET));
    a.probe(Map.of(B, b.address()));
    awaitAnswer(a, B, false);
    awaitRefused(b, ProbeRefusal.WRONG_MAC, 1);
    assertThat(b.counters().accepted()).isZero();
  }

  @Test
  void a_member_with_a_secret_and_one_without_do_not_answer_each_other() throws IOException {
    TcpProbes a = members.joined(A);
    TcpProbes b = members.joined(
        B, ProbeSettings.at("127.0.0.1", 0).withoutAuthentication().withTimes(Members.INTERVAL, Members.INTERVAL));
    a.probe(Map.of(B, b.address()));
    b.probe(Map.of(A, a.address()));
    awaitAnswer(a, B, false);
    awaitAnswer(b, A, false);
    awaitRefused(a, ProbeRefusal.WRONG_MAC, 1);
    awaitRefused(b, ProbeRefusal.WRONG_MAC, 1);
  }

  @Test
  void members_with_authentication_disabled_need_no_secret() throws IOException {
    ProbeSettings open = ProbeSettings.at("127.0.0.1", 0).withoutAuthentication()
        .withTimes(Members.INTERVAL, Members.INTERVAL);
    TcpProbes a = members.joined(A, open);
    TcpProbes b = members.joined(B, open);
    a.probe(Map.of(B, b.address()));
    awaitAnswer(a, B, true);
  }

  @Test
  void a_probe_from_another_cluster_with_the_same_secret_is_not_answered() throws IOException {
    TcpProbes a = members.joined(A);
    TcpProbes b = members.open(B, "invoices", Members.settings(), environment(1));
    b.become(1);
    a.probe(Map.of(B, b.address()));
    awaitAnswer(a, B, false);
    awaitRefused(b, ProbeRefusal.OTHER_CLUSTER, 1);
  }

  @Test
  void a_probe_addressed_to_another_node_is_not_answered() throws IOException {
    TcpProbes a = members.joined(A);
    TcpProbes c = members.joined(C);
    a.probe(Map.of(B, c.address()));
    awaitAnswer(a, B, false);
    awaitRefused(c, ProbeRefusal.OTHER_NODE, 1);
    assertThat(c.counters().accepted()).isZero();
  }

  /** Returns a peer that answers each probe with a correctly signed frame chosen by the test. */
  private FakePeer liar(UnaryOperator<ProbeFrame> lie) throws IOException {
    FrameCodec codec = new FrameCodec(Members.SECRET);
    return new FakePeer(connection -> {
      ProbeFrame probe = codec.decode(FakePeer.readFrame(connection));
      connection.getOutputStream().write(codec.encode(lie.apply(probe)));
    });
  }

  private void assertRejected(ProbeRefusal reason, UnaryOperator<ProbeFrame> lie)
      throws IOException {
    TcpProbes a = members.joined(A, Members.settings());
    try (FakePeer liar = liar(lie)) {
      a.probe(Map.of(B, liar.address()));
      awaitAnswer(a, B, false);
      awaitUnanswered(a, reason, 1);
      assertThat(a.counters().answered()).isZero();
    }
  }

  @Test
  void a_probe_answer_from_a_node_other_than_the_probed_one_is_rejected() throws IOException {
    assertRejected(ProbeRefusal.OTHER_NODE, probe -> new ProbeFrame(
        ProbeFrame.Kind.ANSWER, probe.nonce(), 1, probe.cluster(), C, probe.from()));
  }

  @Test
  void an_answer_addressed_to_another_node_is_rejected() throws IOException {
    assertRejected(ProbeRefusal.OTHER_NODE, probe -> new ProbeFrame(
        ProbeFrame.Kind.ANSWER, probe.nonce(), 1, probe.cluster(), probe.to(), C));
  }

  @Test
  void an_answer_from_another_cluster_is_rejected() throws IOException {
    assertRejected(ProbeRefusal.OTHER_CLUSTER, probe -> new ProbeFrame(
        ProbeFrame.Kind.ANSWER, probe.nonce(), 1, "invoices", probe.to(), probe.from()));
  }

  @Test
  void an_answer_with_the_wrong_nonce_is_rejected() throws IOException {
    assertRejected(ProbeRefusal.OTHER_PROBE, probe -> new ProbeFrame(ProbeFrame.Kind.ANSWER,
        new ProbeFrame.Nonce(probe.nonce().high(), probe.nonce().low() + 1), 1, probe.cluster(), probe.to(),
        probe.from()));
  }

  @Test
  void an_answer_from_a_node_that_has_not_joined_is_rejected() throws IOException {
    assertRejected(ProbeRefusal.NOT_JOINED, probe -> probe.answer(0));
  }

  @Test
  void a_probe_request_echoed_back_to_its_sender_is_not_accepted_as_an_answer() throws IOException {
    assertRejected(ProbeRefusal.MALFORMED, probe -> probe);
    assertRejected(ProbeRefusal.MALFORMED, probe -> new ProbeFrame(
        ProbeFrame.Kind.PROBE, probe.nonce(), 1, probe.cluster(), probe.to(), probe.from()));
  }

  @Test
  void a_correct_answer_from_a_fake_peer_is_accepted() throws IOException {
    TcpProbes a = members.joined(A);
    try (FakePeer honest = liar(probe -> probe.answer(1))) {
      a.probe(Map.of(B, honest.address()));
      awaitAnswer(a, B, true);
    }
  }

  /** Returns a peer that answers the first probe correctly and replays that answer to all later probes. */
  private FakePeer replayer() throws IOException {
    Handshake b = Members.handshake(B, 1);
    AtomicReference<byte[]> first = new AtomicReference<>();
    return new FakePeer(connection -> {
      byte[] answer = b.answer(FakePeer.readFrame(connection));
      first.compareAndSet(null, answer);
      connection.getOutputStream().write(first.get());
    });
  }

  @Test
  void a_replayed_answer_is_rejected() throws IOException {
    ManualClock clock = new ManualClock();
    ProbeEnvironment real = ProbeEnvironment.real();
    TcpProbes a = members.open(A, Members.CLUSTER, Members.settings(),
        new ProbeEnvironment(clock, () -> 0, real.nonces(), real.names()));
    try (FakePeer replayer = replayer()) {
      a.probe(Map.of(B, replayer.address()));
      awaitAnswer(a, B, true);
      for (int replays = 1; replays <= 2; replays++) {
        clock.advance(Members.INTERVAL);
        awaitUnanswered(a, ProbeRefusal.OTHER_PROBE, replays);
      }
      awaitAnswer(a, B, false);
      assertThat(a.counters().answered()).isEqualTo(1);
    }
  }

  /** A control test, which shows that replay protection depends on the nonce. */
  @Test
  void a_replayed_probe_answer_is_accepted_if_the_prober_is_made_to_reuse_its_nonce() throws IOException {
    ProbeEnvironment real = environment(1);
    RandomGenerator same = () -> 4;
    TcpProbes a = members.open(A, Members.CLUSTER, Members.settings(),
        new ProbeEnvironment(real.clock(), real.jitter(), same, real.names()));
    try (FakePeer replayer = replayer()) {
      a.probe(Map.of(B, replayer.address()));
      await("a replayed answer is accepted").until(() -> a.counters().answered() >= 3);
    }
  }
}
