/**
 * Records what each step reads and writes, so that exploration injects a store failure only once for each distinct
 * input. Start with {@code ClusterFootprints}.
 */
package dev.rollcall.tools.footprints;
