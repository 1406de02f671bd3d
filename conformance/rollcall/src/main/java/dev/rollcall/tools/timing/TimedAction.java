package dev.rollcall.tools.timing;

import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.SendHeartbeat;

/** The actions of {@code HeartbeatLease.tla}, under their TLA+ names, each with the class that decides its result. */
enum TimedAction {
  BeginHeartbeat(SendHeartbeat.class),
  CommitHeartbeat(SendHeartbeat.class),
  ReceiveReply(SendHeartbeat.class),
  LoseReply(SendHeartbeat.class),
  Tick(Lease.class),
  Suspend(Lease.class),
  BeginPoll(Observer.class),
  ReadHeartbeat(Observer.class),
  EndPoll(Observer.class),
  FailPoll(Observer.class),
  CheckLease(DetectFailure.class),
  Vote(DetectFailure.class),
  StoreDown(TimedCluster.class),
  StoreBack(TimedCluster.class);

  private final String javaClass;

  TimedAction(Class<?> type) {
    this.javaClass = type.getName();
  }

  String javaClass() {
    return javaClass;
  }
}
