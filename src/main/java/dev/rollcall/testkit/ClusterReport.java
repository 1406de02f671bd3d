package dev.rollcall.testkit;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterObserver;
import dev.rollcall.Complaint;
import dev.rollcall.MemberHealth;
import dev.rollcall.MembershipView;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.runtime.MemberActivity;
import dev.rollcall.runtime.RunningMember;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the nodes and observers of a {@link TestCluster} for error messages, without blocking. Thread-safe. */
final class ClusterReport {
  private static final int MAX_NAMES = 10;
  private static final int MAX_FRAMES = 25;
  /** The methods in which idle threads wait for work. */
  private static final Set<String> IDLE = Set.of("java.util.concurrent.ThreadPoolExecutor.getTask",
      "dev.rollcall.runtime.loop.MemberThread.pause");

  /** The runtime names each thread after its cluster and node. */
  private final String threadPrefix;
  private final List<TestNode> nodes;
  private final List<TestObserver> observers;

  ClusterReport(String cluster, List<TestNode> nodes, List<TestObserver> observers) {
    this.threadPrefix = "rollcall-" + cluster + "-";
    this.nodes = nodes;
    this.observers = observers;
  }

  /** Returns the running threads of all members and observers, except for the calling thread. */
  List<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith(threadPrefix) && thread != Thread.currentThread())
        .sorted(Comparator.comparing(Thread::getName)).toList();
  }

  boolean isOfObserver(Thread thread) {
    return thread.getName().equals(threadPrefix + "observer");
  }

  String text() {
    List<String> lines = new ArrayList<>();
    nodes.forEach(node -> describe(node, lines));
    int number = 0;
    for (TestObserver each : observers) {
      ClusterObserver observer = each.observer();
      number++;
      lines.add("observer " + number + ": " + each.link() + ", " + (observer.isCurrent() ? "current" : "not current")
          + ", " + knowledge(observer.view(), observer.primary()));
      observer.complaint().ifPresent(complaint -> lines.add(line(complaint)));
    }
    threads().forEach(thread -> describe(thread, lines));
    return lines.isEmpty() ? "no node was started" : String.join("\n", lines);
  }

  private static void describe(TestNode node, List<String> lines) {
    if (node.hasCrashed()) {
      lines.add(node + ": crashed");
      return;
    }
    RunningMember member = node.runningMember();
    MemberHealth health = member.health();
    MemberActivity activity = member.activity();
    lines.add(node + ": " + node.link() + ", " + health.state() + (member.isPrimary() ? ", primary" : "") + ", "
        + (health.leaseLeft().isZero() ? "no lease" : "lease " + health.leaseLeft().toMillis() + " ms") + ", "
        + knowledge(member.view(), member.primary()));
    health.complaints().forEach(complaint -> lines.add(line(complaint)));
    list("actors", activity.started(), lines);
    list("actors starting or stopping", activity.changing(), lines);
    list("campaigns for", activity.campaigns(), lines);
    list("leads", activity.leads(), lines);
  }

  private static String knowledge(MembershipView view, Optional<PrimaryInfo> primary) {
    return "view " + view.number() + " " + view.members() + ", "
        + primary.map(known -> "follows " + known.node() + " in term " + known.term()).orElse("knows no primary");
  }

  private static String line(Complaint complaint) {
    return "  " + complaint.code() + ": " + complaint.text();
  }

  private static void list(String label, List<ActorId> names, List<String> lines) {
    if (!names.isEmpty()) {
      lines.add("  " + label + ": " + abbreviate(names));
    }
  }

  static String abbreviate(Collection<ActorId> names) {
    String first = names.stream().sorted().limit(MAX_NAMES).map(ActorId::value).collect(Collectors.joining(", "));
    return names.size() > MAX_NAMES ? first + " and " + (names.size() - MAX_NAMES) + " more" : first;
  }

  private static void describe(Thread thread, List<String> lines) {
    List<StackTraceElement> stack = List.of(thread.getStackTrace());
    boolean isIdle = stack.stream().anyMatch(at -> IDLE.contains(at.getClassName() + "." + at.getMethodName()));
    if (!stack.isEmpty() && !isIdle) {
      lines.add("thread " + thread.getName() + " is " + thread.getState());
      stack.stream().limit(MAX_FRAMES).forEach(frame -> lines.add("    at " + frame));
    }
  }
}
