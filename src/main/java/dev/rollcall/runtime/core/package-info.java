/** What every task of a member builds on: its steps in the store, and the states of its lifecycle, goal and role. */
@NullMarked
package dev.rollcall.runtime.core;

import org.jspecify.annotations.NullMarked;
