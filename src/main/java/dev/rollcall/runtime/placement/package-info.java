/**
 * Places actors: chooses a host for each one that is new, has lost its host, or should move. Starting and stopping them
 * is left to {@code runtime.actors}. Start reading at {@code Placer}.
 *
 * <p>Four classes pass actors to it: {@code PlaceRequests} for new actors, {@code Handover} for those of a leaving
 * member, {@code MigrationTask} for those that have lost their host, and {@code BalanceTask} for running actors that
 * should move.
 */
@NullMarked
package dev.rollcall.runtime.placement;

import org.jspecify.annotations.NullMarked;
