/**
 * Records what each step reads and writes, so that exploration injects a store failure only once for each distinct
 * input. Start with {@code ClusterFootprints}.
 *
 * <p>A step's inputs are the memory and clock of its process, the stored values that it reads, and whether it reaches
 * the store and its peers. While a process waits for a commit's outcome, concurrent steps that look the same to it are
 * tried once.
 */
package dev.rollcall.tools.footprints;
