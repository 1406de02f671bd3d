/**
 * An in-memory store for tests, simulations and conformance checks, and a wrapper that adds latency to any store.
 * Start with {@link dev.rollcall.store.memory.MemoryStore}. Nothing here starts threads or has static state.
 */
@NullMarked
package dev.rollcall.store.memory;

import org.jspecify.annotations.NullMarked;
