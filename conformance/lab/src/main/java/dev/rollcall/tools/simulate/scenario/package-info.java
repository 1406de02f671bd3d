/**
 * Scripted scenarios that test each guarantee, and the helper methods with which they are written. Start with
 * {@code MembershipScenarios} for examples, and {@code Script} for the helper methods. {@link
 * dev.rollcall.tools.simulate.scenario.GuaranteeScenario} lists and runs them.
 *
 * <p>The models use small numbers, so they miss a bug that appears only above some threshold. So each threshold or
 * setting needs a scenario that crosses it, usually in {@code SizeScenarios}, {@code SettingScenarios} or
 * {@code PlacementScenarios}. A threshold of the protocol also needs a witness in {@code WitnessesSizes.tla}, so that
 * implementations in other languages are tested on it too.
 */
package dev.rollcall.tools.simulate.scenario;
