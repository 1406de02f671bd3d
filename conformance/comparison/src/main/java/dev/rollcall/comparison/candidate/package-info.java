/**
 * The child process that takes part in an election and performs the leader's writes, using one of the compared
 * products. Start with {@code Candidate}.
 */
@NullMarked
package dev.rollcall.comparison.candidate;

import org.jspecify.annotations.NullMarked;
