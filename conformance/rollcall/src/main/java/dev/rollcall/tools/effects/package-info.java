/**
 * Checks what a step writes to the store. {@code StoreRules} covers the data that no specification models, and
 * {@code ClusterEffects} lets exploration drop or add writes, to show that some check then fails.
 */
package dev.rollcall.tools.effects;
