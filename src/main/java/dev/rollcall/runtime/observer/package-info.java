/** Follows a cluster without being a member of it. */
@NullMarked
package dev.rollcall.runtime.observer;

import org.jspecify.annotations.NullMarked;
