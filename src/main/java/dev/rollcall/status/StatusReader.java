package dev.rollcall.status;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.Electorate;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.ClusterNames;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.SharedSettings;
import dev.rollcall.protocol.schema.EligibleHosts;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Reads the status of a cluster. Each call is one transaction with a few snapshot range reads, so the result is
 * consistent and causes no conflicts. Thread-safe.
 *
 * <p>Methods throw {@link dev.rollcall.store.StoreUnavailableException} if the store cannot be reached in time.
 */
public final class StatusReader {
  private final Store store;
  private final Keys keys;
  private final OptionalInt votes;

  /**
   * Creates a reader that reads the number of votes from the node records. If no record states it, the reader assumes
   * one vote.
   *
   * @throws IllegalArgumentException if this is not a valid cluster name
   */
  public StatusReader(Store store, String cluster) {
    this(store, cluster, OptionalInt.empty());
  }

  /**
   * @param cluster the name of the cluster
   * @param votes the number of suspicions needed to mark a node Failed, as configured on the members
   * @throws IllegalArgumentException if this is not a valid cluster name
   */
  public StatusReader(Store store, String cluster, int votes) {
    this(store, cluster, OptionalInt.of(votes));
  }

  private StatusReader(Store store, String cluster, OptionalInt votes) {
    this.store = store;
    this.keys = new Keys(cluster);
    this.votes = votes;
  }

  /**
   * Reads the current status; empty if no node has ever joined a cluster of this name in this store.
   *
   * @throws dev.rollcall.UnsupportedFormatException if this release does not know the format of the data
   * @throws DamagedValueException if a value cannot be read; the message names the key
   */
  public Optional<ClusterStatus> read() {
    try (Transaction transaction = store.begin()) {
      Registry registry = new Registry(transaction.snapshot(), keys);
      long format = registry.format();
      if (format == 0 && !registry.records().isEmpty()) {
        throw Damage.of(keys.format(), "is missing or 0, although there are nodes");
      }
      return format == 0 ? Optional.empty() : Optional.of(
          status(registry, format, new Placements(transaction.snapshot(), keys),
              new Placements(transaction.snapshot(), keys.elections())));
    }
  }

  private ClusterStatus status(Registry registry, long format, Placements actors, Placements elections) {
    List<NodeStatus> nodes = new ArrayList<>();
    registry.heartbeats();
    registry.records().forEach((node, record) -> nodes.add(new NodeStatus(
        node, record.state(), record.incarnation(), record.address(), record.leaseDuration(),
        record.applicationTags(), registry.heartbeat(node).map(StatusReader::status))));
    List<SuspicionStatus> suspicions = new ArrayList<>();
    registry.suspicions().forEach((target, votes) -> votes.forEach((voter, suspicion) -> suspicions.add(
        new SuspicionStatus(target, voter, suspicion.voterIncarnation(),
            status(suspicion.seen()), registry.counts(target, voter, suspicion)))));
    PrimaryRecord primary = registry.primary();
    Electorate electorate = registry.electorate(votes.orElseGet(() -> votes(registry)));
    EligibleHosts takers = EligibleHosts.of(registry);
    List<NodeId> all = takers.all();
    List<NodeId> sound = all.stream().filter(node -> !takers.isFailing(node)).toList();
    return new ClusterStatus(keys.cluster(), format, registry.view(), primary.term(), primary.info(), electorate, nodes,
        suspicions, hosts(registry, actors), leaders(registry, electorate, elections), sound.isEmpty() ? all : sound,
        registry.active().stream().filter(takers::isFailing).toList());
  }

  private static int votes(Registry registry) {
    return registry.settings().values().stream().findFirst().map(SharedSettings::votes)
        .orElse(MembershipConfig.DEFAULT.votes());
  }

  private static HeartbeatStatus status(Heartbeat heartbeat) {
    return new HeartbeatStatus(heartbeat.incarnation(), heartbeat.counter());
  }

  private static List<HostStatus> hosts(Registry registry, Placements placements) {
    return placements.loads().entrySet().stream().filter(load -> load.getValue() > 0)
        .map(load -> new HostStatus(load.getKey(), load.getValue(), !registry.isActive(load.getKey()))).toList();
  }

  private static List<LeaderStatus> leaders(Registry registry, Electorate electorate, Placements elections) {
    Map<ActorHost, Long> loads = new TreeMap<>(elections.loads());
    loads.values().removeIf(led -> led == 0);
    boolean areNamed = loads.values().stream().mapToLong(Long::longValue).sum() <= LeaderStatus.MOST_NAMED;
    List<LeaderStatus> leaders = new ArrayList<>();
    loads.forEach((process, led) -> {
      List<String> names = areNamed ? elections.placedAt(process, null, LeaderStatus.MOST_NAMED).stream()
          .map(ActorId::value).toList() : List.of();
      leaders.add(new LeaderStatus(
          process, led, names, !registry.isActive(process) || electorate.doomed().contains(process.node())));
    });
    return leaders;
  }

  /**
   * Reads the names of the first clusters in the store, in order, for example to suggest one when a name is wrong.
   *
   * @param most the maximum number of names
   * @throws DamagedValueException if a key belongs to no cluster
   */
  public List<String> clusters(int most) {
    try (Transaction transaction = store.begin()) {
      return ClusterNames.read(transaction.snapshot(), most);
    }
  }
}
