/**
 * The scenarios of each guarantee, and the vocabulary in which they are written. Start with {@code MembershipScenarios}
 * for examples, and {@code Script} for the vocabulary. {@link dev.rollcall.tools.simulate.scenario.GuaranteeScenario}
 * lists and runs them.
 */
package dev.rollcall.tools.simulate.scenario;
