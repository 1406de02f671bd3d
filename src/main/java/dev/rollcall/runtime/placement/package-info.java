/**
 * Places actors: chooses a host for each one that is new, has lost its host, or should move. Starting and stopping them
 * is left to {@code runtime.actors}. Start reading at {@code Placer}, which all sources of candidates use.
 */
@NullMarked
package dev.rollcall.runtime.placement;

import org.jspecify.annotations.NullMarked;
