/**
 * Deliberately faulty variants of membership, actors and elections, all of which verification must kill. Start with
 * {@code ProductionMutants}.
 */
package dev.rollcall.tools.mutants;
