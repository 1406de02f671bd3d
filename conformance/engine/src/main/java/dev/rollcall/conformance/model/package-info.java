/**
 * The models of a specification, and their expected results. Start with {@code Manifest}, which lists the models.
 * {@code ModelCheck} runs TLC on a model, and {@code ModelExploration} checks an implementation against it.
 *
 * <p>A <em>model</em> is a TLA+ module with a TLC configuration. Its <em>pin</em> is the recorded result that TLC must
 * reproduce: the state and transition counts, and a digest of the state graph. A <em>witness</em> is a scenario that
 * must be reachable; its trace is committed to the repository.
 */
package dev.rollcall.conformance.model;
