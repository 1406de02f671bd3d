package dev.rollcall.runtime.probe;

import dev.rollcall.NodeId;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Creates and validates probe requests and answers, without sockets or a clock. Confined to one thread, although the
 * two callbacks may read shared state.
 *
 * @param incarnation returns the current incarnation of this process; 0 if it has not joined
 * @param unanswered tests whether the latest probe of the given node got no answer; false if the node is not being
 *     probed
 */
record Handshake(NodeId self, String cluster, LongSupplier incarnation, Predicate<NodeId> unanswered, FrameCodec codec,
    RandomGenerator nonces) {

  /** Creates a probe request with a fresh nonce. */
  ProbeFrame request(NodeId node) {
    ProbeFrame.Nonce nonce = new ProbeFrame.Nonce(nonces.nextLong(), nonces.nextLong());
    return new ProbeFrame(ProbeFrame.Kind.PROBE, nonce, incarnation.getAsLong(), cluster, self, node);
  }

  byte[] encode(ProbeFrame frame) {
    return codec.encode(frame);
  }

  /** Validates a peer's probe request and returns the encoded answer. */
  byte[] answer(byte[] sent) throws FrameRefusedException {
    ProbeFrame probe = codec.decode(sent);
    long answering = incarnation.getAsLong();
    FrameRefusedException.unless(probe.kind() == ProbeFrame.Kind.PROBE, ProbeRefusal.MALFORMED);
    FrameRefusedException.unless(probe.cluster().equals(cluster), ProbeRefusal.OTHER_CLUSTER);
    FrameRefusedException.unless(probe.to().equals(self), ProbeRefusal.OTHER_NODE);
    FrameRefusedException.unless(answering > 0, ProbeRefusal.NOT_JOINED);
    return codec.encode(unanswered.test(probe.from()) ? probe.oneWayAnswer(answering) : probe.answer(answering));
  }

  /** Validates a peer's answer against the request. Returns false if the peer reports one-way connectivity. */
  boolean isMutual(ProbeFrame request, byte[] sent) throws FrameRefusedException {
    ProbeFrame answer = codec.decode(sent);
    FrameRefusedException.unless(answer.kind() != ProbeFrame.Kind.PROBE, ProbeRefusal.MALFORMED);
    FrameRefusedException.unless(answer.cluster().equals(cluster), ProbeRefusal.OTHER_CLUSTER);
    FrameRefusedException.unless(
        answer.from().equals(request.to()) && answer.to().equals(self), ProbeRefusal.OTHER_NODE);
    FrameRefusedException.unless(answer.nonce().equals(request.nonce()), ProbeRefusal.OTHER_PROBE);
    FrameRefusedException.unless(answer.incarnation() > 0, ProbeRefusal.NOT_JOINED);
    return answer.kind() == ProbeFrame.Kind.ANSWER;
  }
}
