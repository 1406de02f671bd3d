package dev.rollcall.protocol;

/**
 * The clocks of a process at one instant. They are never compared with the clocks of another process. Immutable.
 *
 * @param nanos the monotonic clock. It is read first. If the machine is suspended between the two readings, the wall
 *     clock then includes the suspension
 * @param wallMillis the wall clock, in milliseconds since 1970. A jump in this clock can shorten a lease, but never
 *     extend it
 */
public record ClockReading(long nanos, long wallMillis) {}
