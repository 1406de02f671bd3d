/**
 * An in-memory store for tests, simulations and conformance checks, and a wrapper that injects scripted faults into any
 * store. Neither starts threads or has static state. The in-memory store limits the age of transactions with the
 * system's monotonic clock or a clock supplied by the caller.
 */
@NullMarked
package dev.rollcall.store.memory;

import org.jspecify.annotations.NullMarked;
