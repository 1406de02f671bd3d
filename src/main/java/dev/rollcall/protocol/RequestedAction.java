package dev.rollcall.protocol;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * An action that a member takes only on request. The runtime has one shared task for all such actions.
 *
 * <p>TLA+: an action of {@code Requests}. It is enabled only if the constant {@code Faults} contains the name of its
 * request. Add that name to {@code FaultNames}. To offer the request, add a method to {@code RunningMember} that
 * returns {@code request(Action.class, target)}.
 */
public abstract class RequestedAction extends ProtocolAction {
  private final String request;

  /** @param request the name of the request, which several actions may share */
  @SafeVarargs
  @SuppressWarnings("varargs") // The superclass only reads the array.
  protected RequestedAction(String name, String request, Guard<Attempt>... guards) {
    super(name, guards);
    this.request = request;
  }

  /** Returns the value in {@code Faults} that enables this action in a model. */
  public final String request() {
    return request;
  }

  /**
   * Returns the condition under which a request is complete. The action is retried until the condition holds, even if
   * another action makes it true. If there is no condition, a request ends when the action is performed, or refused by
   * a guard.
   */
  public Optional<Predicate<ProcessState>> postcondition() {
    return Optional.empty();
  }
}
