/**
 * Graph data structures and algorithms that depend only on the JDK. Start at
 * {@link dev.rollcall.conformance.explore.graph.CoveringSuite}.
 */
package dev.rollcall.conformance.explore.graph;
