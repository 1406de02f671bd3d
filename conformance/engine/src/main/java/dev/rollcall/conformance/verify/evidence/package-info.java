/**
 * The rules by which a run fails because it checked too little: of actions, store writes, witnesses and theorems. Each
 * is applied to the findings of jobs or simulations.
 */
package dev.rollcall.conformance.verify.evidence;
