package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import java.util.function.Consumer;

/** Invokes each membership event as a named callback of a {@link ScriptedProcess}, such as "joined n2". */
record ScriptedListener(Consumer<String> callback) implements MembershipListener {
  @Override
  public void viewChanged(MembershipView before, MembershipView after) {
    callback.accept("viewChanged");
  }

  @Override
  public void joined(NodeId node, MembershipView view) {
    callback.accept("joined " + node);
  }

  @Override
  public void left(NodeId node, MembershipView view) {
    callback.accept("left " + node);
  }

  @Override
  public void failed(NodeId node, MembershipView view) {
    callback.accept("failed " + node);
  }

  @Override
  public void suspected(NodeId node) {
    callback.accept("suspected " + node);
  }

  @Override
  public void primaryElected(PrimaryInfo primary) {
    callback.accept("primaryElected " + primary.node());
  }

  @Override
  public void primaryLost(PrimaryInfo former) {
    callback.accept("primaryLost " + former.node());
  }

  @Override
  public void leaseLost() {
    callback.accept("leaseLost");
  }

  @Override
  public void leaseRegained() {
    callback.accept("leaseRegained");
  }

  @Override
  public void superseded() {
    callback.accept("superseded");
  }

  @Override
  public void evicted() {
    callback.accept("evicted");
  }

  @Override
  public void damaged(String key, String problem) {
    callback.accept("damaged");
  }

  @Override
  public void missed(int events) {
    callback.accept("missed " + events);
  }
}
