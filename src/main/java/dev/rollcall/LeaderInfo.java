package dev.rollcall;

/**
 * The leader of an {@link Election}. Immutable.
 *
 * @param term increases by one with each new leader, and never decreases
 */
public record LeaderInfo(MemberInfo member, long term) {}
