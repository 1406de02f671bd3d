/**
 * Maps {@code ClusterMembership.tla} to the implementation. Start with {@code MembershipSystem}, which performs the
 * actions; {@code Projection} reads the variables, and {@code ProductionInvariants} asserts the invariants.
 */
package dev.rollcall.tools.membership;
