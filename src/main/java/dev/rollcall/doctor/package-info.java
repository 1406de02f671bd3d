/**
 * Operator tools that check and repair stored data, evict a live node, and remove a dead one. Start with
 * {@link dev.rollcall.doctor.Doctor}. Members do not use this package, and it starts no threads.
 */
@NullMarked
package dev.rollcall.doctor;

import org.jspecify.annotations.NullMarked;
