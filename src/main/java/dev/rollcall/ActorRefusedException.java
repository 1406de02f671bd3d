package dev.rollcall;

/**
 * Thrown when a request to activate, deactivate, place or move an actor is refused. The request had no effect. How to
 * retry it depends on the {@link #reason}:
 *
 * <ul>
 *   <li>{@code CONFLICT}, {@code NOT_VACANT}, {@code STORE_UNAVAILABLE}, {@code NO_LIVE_LEASE}: after a pause
 *   <li>{@code PLACED_ELSEWHERE}, {@code NOT_PLACED_HERE}: on the actor's host, which {@link Actors#locate} returns
 *   <li>{@code TARGET_NOT_ACTIVE}: with another target, or when a node accepts actors and has room
 *   <li>{@code NOT_IN_THIS_STATE}, {@code FENCED}: on another member, or when this one has joined again
 * </ul>
 */
public final class ActorRefusedException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private final Refusal reason;

  public ActorRefusedException(ActorId actor, Refusal reason) {
    super("the request for actor " + actor + " was refused and changed nothing: " + reason + advice(reason));
    this.reason = reason;
  }

  /** Returns the reason why the request was refused. */
  public Refusal reason() {
    return reason;
  }

  private static String advice(Refusal reason) {
    return switch (reason) {
      case NOT_IN_THIS_STATE -> "; the member has not joined, or is leaving";
      case PLACED_ELSEWHERE -> "; use Actors.locate to find its host";
      case TARGET_NOT_ACTIVE ->
          "; the target must be an Active member other than the current host that accepts actors, is not leaving or "
              + "failing, and is below its limit";
      case NO_LIVE_LEASE, CONFLICT, STORE_UNAVAILABLE -> "; try again later";
      default -> "";
    };
  }
}
