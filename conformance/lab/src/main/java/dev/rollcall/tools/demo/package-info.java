/**
 * The {@code demo} command: runs real members through faults in virtual time, prints a captioned timeline, and checks
 * the invariants. The same seed gives the same output. Start with {@code Demo}; the script is in {@code Scenario}.
 */
package dev.rollcall.tools.demo;
