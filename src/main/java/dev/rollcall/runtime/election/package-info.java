/** The application's named elections. They are one policy of the ownership machine. */
@NullMarked
package dev.rollcall.runtime.election;

import org.jspecify.annotations.NullMarked;
