/**
 * Deliberately faulty variants of the membership, actor and election code. Verification must kill each of them. Start
 * with {@code ProductionMutants}.
 */
package dev.rollcall.tools.mutants;
