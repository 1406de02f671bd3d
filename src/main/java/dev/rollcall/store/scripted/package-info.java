/**
 * Injects scripted faults into the transactions of any store; not exported. Start with
 * {@link dev.rollcall.store.scripted.ScriptedStore}.
 */
@NullMarked
package dev.rollcall.store.scripted;

import org.jspecify.annotations.NullMarked;
