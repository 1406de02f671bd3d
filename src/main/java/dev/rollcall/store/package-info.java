/**
 * The store abstraction: strictly serializable transactions over ordered byte keys, as in FoundationDB. Start with
 * {@link dev.rollcall.store.Store}. The protocol depends only on these types, and the application chooses the
 * implementation. The protocol has its own retry loops, because each action resolves an unknown outcome differently.
 */
@NullMarked
package dev.rollcall.store;

import org.jspecify.annotations.NullMarked;
