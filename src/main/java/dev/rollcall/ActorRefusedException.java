package dev.rollcall;

/** An actor was not activated, deactivated or placed. Nothing was changed. */
public final class ActorRefusedException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private final Refusal reason;

  public ActorRefusedException(ActorId actor, Refusal reason) {
    super("the request for actor " + actor + " was refused and changed nothing: " + reason + advice(reason));
    this.reason = reason;
  }

  public Refusal reason() {
    return reason;
  }

  private static String advice(Refusal reason) {
    return switch (reason) {
      case NOT_IN_THIS_STATE -> "; the member has not joined, or is leaving";
      case PLACED_ELSEWHERE -> "; Actors.locate says where it is";
      case TARGET_NOT_ACTIVE ->
          "; no member takes it now: it needs another Active member that hosts actors, is not leaving or failing, "
              + "and is below its limit";
      case NO_LIVE_LEASE, CONFLICT, STORE_UNAVAILABLE -> "; try again later";
      default -> "";
    };
  }
}
