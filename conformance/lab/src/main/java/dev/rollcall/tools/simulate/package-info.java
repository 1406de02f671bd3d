/**
 * Deterministic simulation of whole clusters in virtual time. This package has the {@code simulate} command and the
 * verification stage that runs complete members. They run scenarios ({@code scenario}) and schedules of faults
 * ({@code schedule}) on a virtual cluster ({@code cluster}). Dependencies run in that order: {@code scenario} may use
 * the other two, and {@code schedule} may use {@code cluster}. Start with {@code MembersStage}.
 */
package dev.rollcall.tools.simulate;
