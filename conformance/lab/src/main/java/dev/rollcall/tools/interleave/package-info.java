/**
 * Explores the thread interleavings of two real members on a single thread. A list of choices (task order, application
 * calls, faults) determines a run. Start with {@code Interleavings}, the search, and {@code Interleaving}, one run.
 */
package dev.rollcall.tools.interleave;
