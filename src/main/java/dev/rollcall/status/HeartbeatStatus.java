package dev.rollcall.status;

/**
 * The latest heartbeat of a node. It has a counter, but no timestamp. Immutable.
 *
 * @param incarnation the incarnation of the process that sent it
 * @param counter increases with each heartbeat of the incarnation
 */
public record HeartbeatStatus(long incarnation, long counter) {}
