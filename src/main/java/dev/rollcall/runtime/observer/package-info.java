/** Tracks a cluster without joining it. Start with {@code ObserverDriver}. */
@NullMarked
package dev.rollcall.runtime.observer;

import org.jspecify.annotations.NullMarked;
