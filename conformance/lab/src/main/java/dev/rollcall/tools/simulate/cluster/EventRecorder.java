package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;

/** Formats a member's events for the fleet's listener, and forwards lease events to the application. */
record EventRecorder(FleetMember member, Fleet.Listener listener, MembershipListener lease)
    implements MembershipListener {
  void publish(String event, Object about) {
    listener.onEvent(member, event, about.toString());
  }

  @Override
  public void joined(NodeId node, MembershipView view) {
    publish("joined", node);
  }

  @Override
  public void left(NodeId node, MembershipView view) {
    publish("left", node);
  }

  @Override
  public void suspected(NodeId node) {
    publish("suspected", node);
  }

  @Override
  public void failed(NodeId node, MembershipView view) {
    publish("failed", node);
  }

  @Override
  public void viewChanged(MembershipView before, MembershipView after) {
    publish("viewChanged", after.number() + " " + after.members());
  }

  @Override
  public void primaryElected(PrimaryInfo primary) {
    publish("primaryElected", primary.node() + " term " + primary.term());
  }

  @Override
  public void primaryLost(PrimaryInfo former) {
    publish("primaryLost", former.node() + " term " + former.term());
  }

  @Override
  public void leaseLost() {
    publish("leaseLost", "");
    lease.leaseLost();
  }

  @Override
  public void leaseRegained() {
    publish("leaseRegained", "");
    lease.leaseRegained();
  }

  @Override
  public void damaged(String key, String problem) {
    publish("damaged", key);
  }

  @Override
  public void superseded() {
    publish("superseded", "");
  }
}
