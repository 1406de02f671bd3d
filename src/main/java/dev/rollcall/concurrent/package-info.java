/** The {@link dev.rollcall.concurrent.Mutex} that the runtime and the stores share; not exported. */
@NullMarked
package dev.rollcall.concurrent;

import org.jspecify.annotations.NullMarked;
