/**
 * The scenarios of each guarantee, and the vocabulary in which they are written. Start with {@code MembershipScenarios}
 * for examples, and {@code Script} for the vocabulary. {@link dev.rollcall.tools.simulate.scenario.GuaranteeScenario}
 * lists and runs them.
 *
 * <p>A bug can hide above any number that the models do not reach. So each threshold or setting needs a scenario that
 * crosses it, usually in {@code SizeScenarios}, {@code SettingScenarios} or {@code PlacementScenarios}. A threshold of
 * the protocol also needs a witness in {@code WitnessesSizes.tla}, which ports replay.
 */
package dev.rollcall.tools.simulate.scenario;
