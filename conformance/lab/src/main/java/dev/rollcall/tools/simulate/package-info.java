/**
 * Deterministic simulation of whole clusters in virtual time. This package has the {@code simulate} command and the
 * verification stage for whole members. They run scenarios ({@code scenario}) and schedules of faults
 * ({@code schedule}) on a virtual cluster ({@code cluster}). Each of those packages knows only the ones named after it.
 */
package dev.rollcall.tools.simulate;
