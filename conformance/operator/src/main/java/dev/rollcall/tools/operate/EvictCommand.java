package dev.rollcall.tools.operate;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.doctor.Eviction;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.RecordedSettings;
import dev.rollcall.tools.cli.Rollcall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "evict",
    description = {
        "Asks a live node to drain and leave the cluster.",
        "",
        "The node reads the request within its refresh interval (one lease by default) and leaves gracefully: it stops "
            + "its actors, resigns, and waits until the actors have moved. It does not rejoin by itself. The command "
            + "waits until the node has left. If a Joining or Leaving node sends no heartbeat for a lease and then "
            + "disappears, the command reports it as failed.",
        "",
        "A process that is dead or cannot reach the store does not read the request. Use 'forget' to remove a dead "
            + "node."},
    footer = {
        "", "Exit codes: 0 the node has left; 1 it did not leave in time, or was marked as failed; 2 bad usage, no "
            + "such cluster or node, or a store error.",
        "", "Examples:",
        "  scripts/rollcall evict --cluster orders n3",
        "  scripts/rollcall evict --cluster orders --wait 5m n3"})
final class EvictCommand implements Callable<Integer> {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  @Spec
  private CommandSpec command;

  @Mixin
  private RealCluster cluster;

  @Option(names = "--wait", paramLabel = "TIME", defaultValue = "90s",
      description = "How long to wait for the node to leave (default: nine of its leases, and at least "
          + "${DEFAULT-VALUE}, which exceeds the default drain time).")
  @Range("0s..24h")
  private Duration wait;

  @Parameters(paramLabel = "NODE", description = "Id of the node.")
  private String id;

  @Override
  public Integer call() {
    NodeId node = cluster.node(id);
    return cluster.withStore("; run it again: repeating the request is safe", store -> evict(store, node));
  }

  private int evict(Store store, NodeId node) {
    DepartureWatch watch = new DepartureWatch(store, cluster.keys(), node, cluster.clock());
    NodeRecord found = watch.poll().orElseThrow(() -> unknown(store, node));
    if (found.state() == NodeState.FAILED) {
      System.err.println(
          node + " is Failed: it can be asked to leave only after it has joined again. If its process is alive, stop "
              + "it.");
      return Rollcall.VIOLATION;
    }
    Optional<Heartbeat> heartbeat = read(store, registry -> registry.heartbeat(node));
    if (!Eviction.ask(store, cluster.keys().cluster(), node, found.incarnation())) {
      System.err.println(node + " changed concurrently, and was not asked to leave. Run the command again.");
      return Rollcall.VIOLATION;
    }
    System.out.println("Asked " + node + ", " + found.state().specName() + " in incarnation " + found.incarnation()
        + ", to leave.");
    return await(store, node, found, heartbeat, watch);
  }

  private BadInputException unknown(Store store, NodeId node) {
    StatusReader reader = new StatusReader(store, cluster.keys().cluster(), 1);
    return reader.read().map(status -> cluster.unknown(node, status)).orElseGet(() -> cluster.unknown(reader));
  }

  private <T> T read(Store store, Function<Registry, T> read) {
    try (Transaction transaction = store.begin()) {
      return read.apply(new Registry(transaction.snapshot(), cluster.keys()));
    }
  }

  private int await(Store store, NodeId node, NodeRecord asked, Optional<Heartbeat> heartbeat, DepartureWatch watch) {
    Duration lease = asked.leaseDuration().orElse(MembershipConfig.DEFAULT.leaseDuration());
    Duration limit = Options.given(command, "--wait") ? wait : RecordedSettings.extended(wait, lease);
    long begun = cluster.clock().nanos();
    long lastLine = begun;
    while (true) {
      NodeRecord now = watch.poll().orElse(null);
      Duration passed = Duration.ofNanos(cluster.clock().nanos() - begun);
      boolean isBack = now != null && now.incarnation() != asked.incarnation();
      String when = "after " + Seconds.text(passed)
          + (isBack ? ", and is back as incarnation " + now.incarnation() : "");
      if (watch.hasFailed()) {
        System.err
            .println(node + " was marked as failed " + when + ": it died, or could not reach the store, before it had "
                + "left. If its process is alive, it does not rejoin.");
        return Rollcall.VIOLATION;
      } else if (now == null || isBack) {
        System.out.println(node + " has left, " + when + ".");
        return Rollcall.VERIFIED;
      } else if (passed.compareTo(limit) >= 0) {
        boolean beats = !heartbeat.equals(read(store, registry -> registry.heartbeat(node)));
        System.err.println(node + " is still " + now.state().specName() + " after " + Seconds.text(limit) + ". "
            + reason(beats, limit.compareTo(lease) > 0));
        return Rollcall.VIOLATION;
      }
      if (cluster.clock().nanos() - lastLine >= PROGRESS_INTERVAL.toNanos()) {
        lastLine = cluster.clock().nanos();
        System.err.println("  " + node + " is " + now.state().specName() + " after " + Seconds.text(passed));
      }
      if (!cluster.clock().pause(POLL_INTERVAL)) {
        throw new BadInputException("interrupted; " + node + " was asked to leave, and may do so");
      }
    }
  }

  private static String reason(boolean beats, boolean longEnough) {
    if (!beats && longEnough) {
      return "Its heartbeat has not changed since, so its process is dead or cannot reach the store: scripts/rollcall "
          + "forget removes a dead node";
    }
    return longEnough ? "Its process is alive, and leaves when it has drained: see scripts/rollcall status"
        : "It may not have read the request yet: see scripts/rollcall status";
  }
}
