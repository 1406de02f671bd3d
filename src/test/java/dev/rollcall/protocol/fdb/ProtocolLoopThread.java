package dev.rollcall.protocol.fdb;

import dev.rollcall.MembershipConfig;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A thread that runs a member's protocol loop on its own store connection until it is stopped. */
final class ProtocolLoopThread extends Thread {
  static final String PERFORMED = "performed";
  static final String UNAVAILABLE = "unavailable";

  private final Store store;
  private final long pauseMillis;
  private final ProtocolProcess member;
  private final List<String> report = Collections.synchronizedList(new ArrayList<>());
  private final List<String> outcomes = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean ended;

  /** @param pauseMillis the pause between loop iterations */
  ProtocolLoopThread(String node, Store store, Keys keys, MembershipConfig config, long pauseMillis) {
    super(node);
    this.store = store;
    this.pauseMillis = pauseMillis;
    this.member = new ProtocolProcess(node, store, keys, config, System::nanoTime, report::add);
  }

  @Override
  public void run() {
    ProtocolLoop loop = new ProtocolLoop(member);
    while (!ended) {
      outcomes.add(classify(loop.runOnce()));
      try {
        Thread.sleep(pauseMillis);
      } catch (InterruptedException e) {
        ended = true;
      }
    }
  }

  /** Classifies a heartbeat's outcome. An unresolved outcome counts as an unavailable store. */
  private String classify(StepOutcome heartbeat) {
    if (member.hasToSettle()
        || heartbeat instanceof StepOutcome.Refused refused && refused.reason() == Refusal.STORE_UNAVAILABLE) {
      return UNAVAILABLE;
    }
    return heartbeat instanceof StepOutcome.Performed ? PERFORMED : String.valueOf(heartbeat);
  }

  boolean isPrimary() {
    return member.isPrimary();
  }

  List<String> outcomes() {
    synchronized (outcomes) {
      return List.copyOf(outcomes);
    }
  }

  void clearOutcomes() {
    outcomes.clear();
  }

  /** Returns whether the latest heartbeat succeeded. */
  boolean lastHeartbeatSucceeded() {
    List<String> all = outcomes();
    return !all.isEmpty() && all.get(all.size() - 1).equals(PERFORMED);
  }

  /** Stops the thread and returns the member's report of its periods as primary. */
  List<String> finish() throws InterruptedException {
    ended = true;
    join();
    store.close();
    synchronized (report) {
      return List.copyOf(report);
    }
  }
}
