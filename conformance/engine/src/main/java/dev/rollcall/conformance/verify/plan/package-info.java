/**
 * The parts of a plan: where a run reads and writes, what was edited, and how thoroughly and in which order models are
 * checked.
 */
package dev.rollcall.conformance.verify.plan;
