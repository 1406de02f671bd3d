/**
 * What a member does about each actor and election, between the store and the application. {@link
 * dev.rollcall.runtime.ownership.Machine} is the pure state machine of one name, specified in {@code Ownership.tla}. A
 * {@link dev.rollcall.runtime.ownership.OwnershipTable} holds the states of all names of one kind, and has its {@link
 * dev.rollcall.runtime.ownership.Policy} carry out the effects. The {@link dev.rollcall.runtime.ownership.Owner}
 * serializes all changes.
 */
@NullMarked
package dev.rollcall.runtime.ownership;

import org.jspecify.annotations.NullMarked;
