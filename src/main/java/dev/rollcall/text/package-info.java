/** Prepares an application's strings for terminals and logs; see {@link dev.rollcall.text.ControlCharacters}. */
@NullMarked
package dev.rollcall.text;

import org.jspecify.annotations.NullMarked;
