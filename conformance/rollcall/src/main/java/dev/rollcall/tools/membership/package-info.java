/**
 * Maps {@code ClusterMembership.tla} to the implementation. Start with {@code MembershipSystem}, which performs the
 * actions; {@code Projection} reads the variables, and {@code ProductionInvariants} asserts the invariants. The
 * processes run in the package {@code harness}.
 *
 * <p>The adapter is written by hand and not with the engine's annotations, because it must ignore clocks and counters
 * when it compares states, and must run without TLC.
 */
package dev.rollcall.tools.membership;
