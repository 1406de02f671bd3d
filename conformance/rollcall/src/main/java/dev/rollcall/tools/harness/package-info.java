/**
 * Runs the implementation's actions one at a time, with clocks that advance only when a step of the specification says
 * so. Start with {@code SimulatedCluster}, which holds the state; {@code ProcessDriver} takes the steps. The adapters
 * of membership, actors and elections share this package.
 */
package dev.rollcall.tools.harness;
