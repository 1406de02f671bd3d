package dev.rollcall.runtime;

import dev.rollcall.runtime.dispatch.MemberExecutors;

/**
 * The code, executors and options of a {@link MemberDriver}. A caller without threads starts from
 * {@link ApplicationCode#defaults}, {@link MemberExecutors#inline} and {@link MemberOptions#defaults}, and names only
 * what differs.
 */
public record MemberEnvironment(ApplicationCode code, MemberExecutors executors, MemberOptions options) {}
