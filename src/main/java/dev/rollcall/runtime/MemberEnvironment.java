package dev.rollcall.runtime;

import dev.rollcall.runtime.dispatch.MemberExecutors;

/** What a {@link MemberDriver} is assembled from. Each part has defaults, so a caller names only what differs. */
public record MemberEnvironment(ApplicationCode code, MemberExecutors executors, MemberOptions options) {}
