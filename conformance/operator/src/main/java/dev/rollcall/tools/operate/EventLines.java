package dev.rollcall.tools.operate;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.Fence;
import dev.rollcall.MemberHealth;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.text.ControlCharacters;
import dev.rollcall.tools.cli.CommandClock;
import dev.rollcall.tools.operate.NodeRun.Reason;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;

/** Prints each event of a member as one line: a timestamp followed by {@code key=value} pairs. Thread-safe. */
final class EventLines implements MembershipListener, ActorFactory {
  private final NodeId self;
  private final CommandClock clock;
  private final PrintStream out;
  private final NodeRun.ShutdownReasons shutdown;
  private String healthBefore = "";

  /** @param shutdown notified when this member is evicted or superseded */
  EventLines(NodeId self, CommandClock clock, PrintStream out, NodeRun.ShutdownReasons shutdown) {
    this.self = self;
    this.shutdown = shutdown;
    this.clock = clock;
    this.out = out;
  }

  /**
   * Prints one event.
   *
   * @param fields alternating keys and values; values with spaces are quoted
   */
  void print(String event, Object... fields) {
    StringBuilder line = new StringBuilder(clock.now().truncatedTo(ChronoUnit.MILLIS).toString())
        .append(" event=").append(event).append(" node=").append(self);
    for (int i = 0; i < fields.length; i += 2) {
      String value = ControlCharacters.escape(fields[i + 1].toString());
      boolean quoted = value.isEmpty() || value.contains(" ") || value.contains("\"");
      line.append(' ').append(fields[i]).append('=').append(quoted ? '"' + value.replace("\"", "'") + '"' : value);
    }
    out.println(line);
    out.flush();
  }

  /** Prints the member's health if it has changed, ignoring the countdown of a valid lease. */
  synchronized void health(MemberHealth health) {
    String complaints = health.complaints().stream().filter(complaint -> complaint.code() != Code.JOIN_WAITING)
        .map(Complaint::toString).collect(Collectors.joining("; "));
    String waiting = health.waitingFor().orElse("");
    String now = health.isHealthy() + " " + health.state() + " " + health.leaseLeft().isZero() + " "
        + health.storeReachable() + " " + waiting + " " + complaints;
    if (!now.equals(healthBefore)) {
      healthBefore = now;
      print("health", "healthy", health.isHealthy(), "state", health.state().specName(),
          "lease", health.leaseLeft().isZero() ? "over" : "holds",
          "store", health.storeReachable() ? "reachable" : "unreachable", "waiting", waiting, "complaints", complaints);
    }
  }

  @Override
  public void joined(NodeId node, MembershipView view) {
    print("joined", "who", node, "view", view.number());
  }

  @Override
  public void left(NodeId node, MembershipView view) {
    print("left", "who", node, "view", view.number());
  }

  @Override
  public void suspected(NodeId node) {
    print("suspected", "who", node);
  }

  @Override
  public void failed(NodeId node, MembershipView view) {
    print("failed", "who", node, "view", view.number());
  }

  @Override
  public void viewChanged(MembershipView before, MembershipView after) {
    print("view", "number", after.number(), "members",
        after.members().stream().map(NodeId::value).collect(Collectors.joining(",")));
  }

  @Override
  public void primaryElected(PrimaryInfo primary) {
    print("primary-elected", "who", primary.node(), "term", primary.term());
  }

  @Override
  public void primaryLost(PrimaryInfo former) {
    print("primary-lost", "who", former.node(), "term", former.term());
  }

  @Override
  public void leaseLost() {
    print("lease-lost");
  }

  @Override
  public void leaseRegained() {
    print("lease-regained");
  }

  @Override
  public void evicted() {
    print("evicted");
    shutdown.add(Reason.EVICTED);
  }

  @Override
  public void missed(int events) {
    print("missed", "events", events);
  }

  @Override
  public void damaged(String key, String problem) {
    print("damaged", "key", key, "problem", problem);
  }

  @Override
  public void superseded() {
    print("superseded");
    shutdown.add(Reason.SUPERSEDED);
  }

  @Override
  public AutoCloseable open(ActorId actor, Fence fence) {
    print("activated", "actor", actor, "epoch", fence.token());
    return () -> print("deactivated", "actor", actor, "epoch", fence.token());
  }
}
