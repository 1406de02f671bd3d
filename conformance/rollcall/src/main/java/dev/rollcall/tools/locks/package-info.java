/** Connects {@code Locks.tla} to the implementation: the machine of one lock at one member. */
package dev.rollcall.tools.locks;
