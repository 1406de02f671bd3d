/** Annotations that declare which lock guards which state. The build checks them. Start with {@code UnderOwner}. */
@NullMarked
package dev.rollcall.runtime.locking;

import org.jspecify.annotations.NullMarked;
