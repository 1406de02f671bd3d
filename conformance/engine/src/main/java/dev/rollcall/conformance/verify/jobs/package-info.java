/**
 * The units of work of a run, their findings and problems, and the cache of their results. The jobs here run TLC or Z3,
 * or replay traces.
 */
package dev.rollcall.conformance.verify.jobs;
