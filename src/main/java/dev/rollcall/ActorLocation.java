package dev.rollcall;

/**
 * The location of an actor, as seen by a {@link ClusterObserver}. Immutable.
 *
 * @param host the member on which the actor is placed
 * @param epoch increases by one each time the actor gets a new host, and never decreases
 */
public record ActorLocation(ActorId actor, MemberInfo host, long epoch) {}
