/** The process that campaigns and writes with one product, and the messages that it exchanges with the harness. */
@NullMarked
package dev.rollcall.comparison.candidate;

import org.jspecify.annotations.NullMarked;
