/** Maps {@code Ownership.tla} to the state machine of one actor or election. Start with {@code OwnershipAdapter}. */
package dev.rollcall.tools.ownership;
