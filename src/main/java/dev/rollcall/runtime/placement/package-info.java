/**
 * Places actors: chooses a host for each one that is new, has lost its host, or should move. Starting and stopping them
 * is left to {@code runtime.actors}. Start reading at {@code Placer}, which all sources of candidates use.
 *
 * <p>The sources are {@code PlaceRequests} for new actors, {@code Handover} for those of a leaving member,
 * {@code MigrationTask} for due ones, and {@code BalanceTask} for running ones.
 */
@NullMarked
package dev.rollcall.runtime.placement;

import org.jspecify.annotations.NullMarked;
