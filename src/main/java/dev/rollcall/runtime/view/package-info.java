/** Follows the view and the primary in the store, and turns their changes into events. */
@NullMarked
package dev.rollcall.runtime.view;

import org.jspecify.annotations.NullMarked;
