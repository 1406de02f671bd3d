/** Tests a proof and its translation against TLC. Start at {@code CrossChecker}. */
package dev.rollcall.conformance.prove.crosscheck;
