package dev.rollcall;

import java.time.Instant;

/**
 * The primary of a term. Immutable.
 *
 * <p>TLA+: {@code primary} and {@code term}.
 *
 * @param node the node that is primary
 * @param incarnation the incarnation of the node that was elected
 * @param term increases by one with each election, and never decreases
 * @param electedAt the time of the election on the primary's wall clock; informational only
 */
public record PrimaryInfo(NodeId node, long incarnation, long term, Instant electedAt) {}
