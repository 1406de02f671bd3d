package dev.rollcall.runtime.probe;

/**
 * The reason why an incoming probe was rejected or an outgoing probe failed. Reported only by {@link ProbeCounters}.
 */
public enum ProbeRefusal {
  /** The frame, or the answer, did not arrive in time. */
  TOO_SLOW,
  /** The connection ended before the frame was complete. */
  CUT_OFF,
  /** Too many connections were open, and this one had been open longest. */
  TOO_MANY,
  /** The data does not start with a frame header. */
  NO_FRAME,
  /** This release does not support the version of the frame. */
  OTHER_VERSION,
  /** The declared length of the frame exceeds the maximum. */
  TOO_LONG,
  /** The MAC is valid, but the fields are not. */
  MALFORMED,
  /** The MAC was not computed with this process's secret. */
  WRONG_MAC,
  /** The frame belongs to another cluster. */
  OTHER_CLUSTER,
  /** The frame is addressed to another node, or comes from a node other than the one that was probed. */
  OTHER_NODE,
  /** The frame answers a different probe, and may be a replay. */
  OTHER_PROBE,
  /** The peer answered, but reports that it receives no answers from this process. */
  ONE_WAY,
  /** This process, or the one that answered, has not joined. */
  NOT_JOINED,
  /** The peer has no address, or its host name cannot be resolved. */
  NO_ADDRESS,
  /** No process listens at the address, or the address cannot be reached. */
  NO_CONNECTION
}
