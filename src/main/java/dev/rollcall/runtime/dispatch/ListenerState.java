package dev.rollcall.runtime.dispatch;

import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives each event before the listener does, and so tracks the state that the listener has seen. Only the thread
 * that delivers the events uses it.
 */
final class ListenerState implements MembershipListener {
  private final NodeId self;
  private @Nullable PrimaryInfo primary;
  private boolean lease;
  private boolean leaseLost;

  ListenerState(NodeId self) {
    this.self = self;
  }

  /** @param deliver receives each event that the listener still needs when the member closes, with its name */
  void end(BiConsumer<String, Consumer<MembershipListener>> deliver) {
    if (lease) {
      deliver.accept("leaseLost", MembershipListener::leaseLost);
    }
    PrimaryInfo last = primary;
    if (last != null) {
      deliver.accept("primaryLost", target -> target.primaryLost(last));
    }
  }

  @Override
  public void primaryElected(PrimaryInfo elected) {
    primary = elected;
  }

  @Override
  public void primaryLost(PrimaryInfo former) {
    primary = null;
  }

  @Override
  public void joined(NodeId node, MembershipView view) {
    // The member's own join event implies a lease, unless the lease expired before the event was delivered.
    lease = lease || node.equals(self) && !leaseLost;
  }

  @Override
  public void left(NodeId node, MembershipView view) {
    lease = lease && !node.equals(self);
  }

  @Override
  public void failed(NodeId node, MembershipView view) {
    lease = lease && !node.equals(self);
  }

  @Override
  public void superseded() {
    lease = false;
  }

  @Override
  public void leaseLost() {
    lease = false;
    leaseLost = true;
  }

  @Override
  public void leaseRegained() {
    lease = true;
    leaseLost = false;
  }
}
