package dev.rollcall.runtime.core;

import static dev.rollcall.runtime.core.MemberState.transition;

import dev.rollcall.NodeState;

/**
 * What a process knows about its node's record. The store decides; a state follows the outcome of a step. Each
 * transition names its source states and throws {@link IllegalStateException} in any other. Immutable.
 */
public sealed interface Lifecycle {
  /** The process has no incarnation. */
  record Out() implements Lifecycle {}

  record Joining() implements Lifecycle {}

  record Active() implements Lifecycle {}

  record Leaving() implements Lifecycle {}

  /** The store has refused a step because the record is not what the process assumed. It must find out why. */
  record Expelled(NodeState assumed) implements Lifecycle {}

  /** @param isFirst whether no node was Active, so that none has to admit this one. TLA+: {@code NodeJoin} */
  default Lifecycle joined(boolean isFirst) {
    return transition(this, isFirst ? new Active() : new Joining(), Out.class);
  }

  /** TLA+: {@code NodeJoinComplete}. */
  default Lifecycle admitted() {
    return transition(this, new Active(), Joining.class);
  }

  /** A process that assumes Joining may have been admitted by a step that threw. TLA+: {@code NodeLeave}. */
  default Lifecycle leaving() {
    return transition(this, new Leaving(), Active.class, Joining.class);
  }

  /** TLA+: {@code NodeLeaveComplete}; {@code NodeLeave} if the record was Joining, whatever the process assumed. */
  default Lifecycle left() {
    return transition(this, new Out(), Leaving.class, Joining.class, Active.class);
  }

  default Lifecycle expelled() {
    return transition(this, new Expelled(nodeState()), Joining.class, Active.class, Leaving.class, Expelled.class);
  }

  /** The record still belongs to this process, but has this state. */
  default Lifecycle corrected(NodeState stored) {
    return transition(this, switch (stored) {
      case JOINING -> new Joining();
      case ACTIVE -> new Active();
      case LEAVING -> new Leaving();
      case LEFT, FAILED -> throw new IllegalStateException("a record that is " + stored + " belongs to no process");
    }, Expelled.class);
  }

  /** The process has given up its incarnation. TLA+: {@code NodeRecover}. */
  default Lifecycle recovered() {
    return transition(this, new Out(), Expelled.class);
  }

  /** Returns the state of the record, as last known. */
  default NodeState nodeState() {
    if (this instanceof Expelled expelled) {
      return expelled.assumed();
    }
    return this instanceof Active ? NodeState.ACTIVE
        : this instanceof Joining ? NodeState.JOINING : this instanceof Leaving ? NodeState.LEAVING : NodeState.LEFT;
  }
}
