/** Maps {@code Locks.tla} to the state machine of one lock at one member. Start with {@code LockAdapter}. */
package dev.rollcall.tools.locks;
