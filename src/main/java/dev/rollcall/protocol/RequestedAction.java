package dev.rollcall.protocol;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * An action that a member takes only on request. It needs no task of its own.
 *
 * <p>TLA+: an action of {@code Requests} that is enabled only if {@code Faults} contains the name of its request.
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
   * Returns the condition that completes a request, whether this action or another one establishes it. The action is
   * retried until then. Without one, a request ends when the action is performed, or refused by a guard.
   */
  public Optional<Predicate<ProcessState>> postcondition() {
    return Optional.empty();
  }
}
