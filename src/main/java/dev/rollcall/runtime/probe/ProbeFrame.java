package dev.rollcall.runtime.probe;

import dev.rollcall.NodeId;

/**
 * A probe request or its answer. Immutable.
 *
 * @param nonce chosen at random for each request and echoed in its answer
 * @param incarnation the incarnation of the sender; 0 if it has not joined
 * @param cluster the name of the cluster of both nodes
 */
record ProbeFrame(Kind kind, Nonce nonce, long incarnation, String cluster, NodeId from, NodeId to) {

  /** The message type. The MAC covers it, so an echoed request cannot pass as an answer. */
  enum Kind {
    PROBE(1),
    ANSWER(2),
    /** An answer that reports one-way connectivity: the answering node's own probes of the requester get no answer. */
    ONE_WAY_ANSWER(3);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    int code() {
      return code;
    }
  }

  /** An unpredictable 128-bit value that is used for only one probe. */
  record Nonce(long high, long low) {}

  /** Creates the answer to this request, as sent by the given incarnation of the probed node. */
  ProbeFrame answer(long answering) {
    return answer(Kind.ANSWER, answering);
  }

  /** Returns an answer which reports that the probed node cannot reach the prober. */
  ProbeFrame oneWayAnswer(long answering) {
    return answer(Kind.ONE_WAY_ANSWER, answering);
  }

  private ProbeFrame answer(Kind kind, long answering) {
    return new ProbeFrame(kind, nonce, answering, cluster, to, from);
  }
}
