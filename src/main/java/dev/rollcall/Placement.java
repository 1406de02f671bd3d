package dev.rollcall;

/**
 * The host and epoch of an actor. Immutable.
 *
 * <p>TLA+: {@code host} and {@code epoch}.
 *
 * @param host the process that may run the actor
 * @param epoch increases by one each time the actor gets a new host, and never decreases
 */
public record Placement(ActorHost host, long epoch) {}
