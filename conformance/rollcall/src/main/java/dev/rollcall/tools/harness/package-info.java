/**
 * Runs the implementation's actions one at a time, with stopped clocks. {@code SimulatedCluster} holds the state, and
 * {@code ProcessDriver} takes the steps. The adapters of membership, actors and elections share this package.
 */
package dev.rollcall.tools.harness;
