/**
 * The inputs from which a run is planned: its files and directories, the edits of the spec, and the description of an
 * external program under test. Start with {@code SetPolicy}, which says how thoroughly each set of models is checked.
 */
package dev.rollcall.conformance.verify.plan;
