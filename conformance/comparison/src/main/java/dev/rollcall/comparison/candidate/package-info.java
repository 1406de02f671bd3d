/** The child process that campaigns and writes with one product. Start with {@code Candidate}. */
@NullMarked
package dev.rollcall.comparison.candidate;

import org.jspecify.annotations.NullMarked;
