/** What a loop that waits for deadlines needs: its thread, its clock and its log. Members and observers share it. */
@NullMarked
package dev.rollcall.runtime.loop;

import org.jspecify.annotations.NullMarked;
