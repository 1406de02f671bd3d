/** Tracks the view and the primary, and turns their changes into events. Start with {@code ViewSync}. */
@NullMarked
package dev.rollcall.runtime.view;

import org.jspecify.annotations.NullMarked;
