/**
 * Decides whether a proof covers a model, so that TLC may skip the proved properties. A bug here could leave a property
 * unchecked. Start at {@link dev.rollcall.conformance.prove.cover.Covers}.
 */
package dev.rollcall.conformance.prove.cover;
