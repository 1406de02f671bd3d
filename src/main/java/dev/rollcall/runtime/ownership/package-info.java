/**
 * Tracks which actors and elections (together called <em>names</em>) a member owns. Start with
 * {@link dev.rollcall.runtime.ownership.Machine}, the pure state machine of one name, specified in
 * {@code Ownership.tla}. An {@link dev.rollcall.runtime.ownership.OwnershipTable} holds the states of all names of one
 * kind, and its {@link dev.rollcall.runtime.ownership.Policy} performs the effects. The
 * {@link dev.rollcall.runtime.ownership.Owner} serializes all changes.
 */
@NullMarked
package dev.rollcall.runtime.ownership;

import org.jspecify.annotations.NullMarked;
