/**
 * The models of a specification. Start with {@code Manifest}, which lists them with their expected results (pins).
 * {@code ModelCheck} runs TLC on a model, and {@code ModelExploration} checks an implementation against it.
 */
package dev.rollcall.conformance.model;
