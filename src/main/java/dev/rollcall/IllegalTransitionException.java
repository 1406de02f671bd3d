package dev.rollcall;

/** Thrown on an attempt to change a node's state in a way that the protocol does not allow. This indicates a bug. */
public final class IllegalTransitionException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public IllegalTransitionException(NodeState from, NodeState to) {
    super("a node cannot go from " + from.specName() + " to " + to.specName() + "; from there it can go to "
        + from.successors().stream().map(NodeState::specName).toList());
  }
}
