package dev.rollcall.runtime.core;

/** A snapshot of a member's lifecycle state, desired state and role. Immutable, so any thread may read it. */
public record MemberState(Lifecycle lifecycle, Goal goal, Role role) {
  static final MemberState INITIAL = new MemberState(new Lifecycle.Out(), new Goal.None(), new Role.Follower());

  /** Returns the next state, or throws {@link IllegalStateException} if the transition is illegal. */
  static <S> S transition(S current, S next, Class<?>... sources) {
    for (Class<?> source : sources) {
      if (source.isInstance(current)) {
        return next;
      }
    }
    throw new IllegalStateException("illegal transition from " + current + " to " + next);
  }
}
