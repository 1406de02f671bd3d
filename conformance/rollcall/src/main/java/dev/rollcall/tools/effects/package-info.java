/**
 * Checks what a step writes to the store. Start with {@code StoreRules}, which covers the data that no specification
 * models. {@code ClusterEffects} lets exploration drop or add writes, to show that some check then fails.
 */
package dev.rollcall.tools.effects;
