/**
 * Rules that fail a run which checked too little. They require that every action, store write, witness and theorem was
 * tested, and are applied to the results of the jobs and simulations. Start with {@code ActionEvidence}.
 */
package dev.rollcall.conformance.verify.evidence;
