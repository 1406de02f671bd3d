package dev.rollcall.tools.operate;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.DeadNodeRemoval;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.SharedSettings;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.RecordedSettings;
import dev.rollcall.tools.cli.Rollcall;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "forget",
    description = {
        "Removes a node whose process is gone permanently.",
        "",
        "The node's record may be in any state. The command watches the node's heartbeat for the failure timeout, "
            + "marks the node as failed, and removes its record. It refuses if the node sends a heartbeat. If the old "
            + "process resumes later, it is fenced. A Failed node is removed without the wait, because other nodes "
            + "have already watched it.",
        "",
        "The command always waits until the node's lease has expired. It computes that time from the lease and "
            + "maxDrift that the cluster has recorded; --lease and --max-drift can raise these values, but not lower "
            + "them. If the node's record states no lease, it uses --lease, or else the longest lease of the other "
            + "nodes, and at least 10s. Where no value is recorded, too low a --lease or --max-drift could remove a "
            + "node that is still acting.",
        "",
        "Before it removes a node that counts towards the quorum, it shows the effect on the quorum. It asks for "
            + "confirmation if the quorum shrinks, or if another node that counts has sent no heartbeat either. "
            + "Remove only nodes that are really gone, because the remaining nodes may decide with a smaller quorum."},
    footer = {
        "", "Exit codes: 0 there is no such record any more; 1 refused, because the node sends heartbeats or you "
            + "declined; 2 bad usage, no such cluster or node, no terminal for the confirmation, or a store error.",
        "", "Examples:",
        "  scripts/rollcall forget --cluster orders n3",
        "  scripts/rollcall forget --cluster orders --yes n3"})
final class ForgetCommand implements Callable<Integer> {
  @Mixin
  private RealCluster cluster;

  @Mixin
  private Options.Settings settings;

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Parameters(paramLabel = "NODE", description = "Id of the node.")
  private String id;

  @Override
  public Integer call() {
    NodeId node = cluster.node(id);
    settings.config(Optional.empty()); // Validates the options before opening the store.
    return cluster.withStore("; the node may have been removed or not: see scripts/rollcall status",
        store -> forget(store, node));
  }

  private int forget(Store store, NodeId node) {
    Keys keys = cluster.keys();
    StatusReader reader = settings.votes.reader(store, keys.cluster());
    ClusterStatus status = reader.read().orElseThrow(() -> cluster.unknown(reader));
    NodeStatus found = status.node(node).orElseThrow(() -> cluster.unknown(node, status));
    Duration longestLease = RecordedSettings.longestLease(status);
    Optional<SharedSettings> shared = RecordedSettings.shared(store, keys);
    MembershipConfig config =
        Observer.withDriftOf(shared, settings.toWatch(shared, found.leaseDuration().orElse(longestLease)));
    DeadNodeRemoval removal = new DeadNodeRemoval(new NodeContext(node, found.address(), keys, store,
        cluster.clock()::nanos, cluster.clock()::now, peer -> false, config, UUID::randomUUID,
        Journal.keptIn(store, keys)));
    DeadNodeWatch watch = new DeadNodeWatch(cluster.environment(), removal, found, config);
    Sampler others = new Sampler(reader, cluster.clock(), settings.toWatch(shared, longestLease).failureTimeout());

    Optional<ObservedCluster> seen = watch.awaitDead(others);
    if (seen.isEmpty()) {
      return watch.reportNotRemoved();
    }
    RemovalPlan plan = RemovalPlan.of(seen.get().status().node(node).orElse(found), seen.get());
    plan.lines().forEach(System.out::println);
    if (plan.needsConfirmation() && !yes && !cluster.environment().operator().confirmRemoval(id, id)) {
      return Rollcall.VIOLATION;
    }
    if (!watch.remove()) {
      return watch.reportNotRemoved();
    }
    System.out.println("Removed " + node + ".");
    new Sampler(reader, cluster.clock(), Duration.ZERO).poll().stream()
        .flatMap(after -> StatusReport.summary(after).stream()).forEach(System.out::println);
    return Rollcall.VERIFIED;
  }
}
