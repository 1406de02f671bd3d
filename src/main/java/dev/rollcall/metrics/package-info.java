/**
 * Micrometer meters for a member. They require {@code io.micrometer:micrometer-core} on the class path; the rest of
 * Rollcall does not.
 *
 * <p>Start with {@link dev.rollcall.metrics.MembershipMeters}.
 */
@NullMarked
package dev.rollcall.metrics;

import org.jspecify.annotations.NullMarked;
