/**
 * Base classes for decorators of stores and transactions; not exported. Start with
 * {@link dev.rollcall.store.forwarding.ForwardingStore}.
 */
@NullMarked
package dev.rollcall.store.forwarding;

import org.jspecify.annotations.NullMarked;
