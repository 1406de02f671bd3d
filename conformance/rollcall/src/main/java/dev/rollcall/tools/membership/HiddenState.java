package dev.rollcall.tools.membership;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The part of the cluster's state that no TLA+ variable represents. It is encoded as labelled numbers, so that
 * equivalent states compare equal. Immutable.
 */
public final class HiddenState {
  private final List<String> labels;
  private final long[] codes;
  private final List<KeyValue> unknown;

  /**
   * @param labels the name of each encoded value; the list is shared by all states of a cluster
   * @param codes the state's values, encoded as numbers; must not be modified afterwards
   * @param unknown the store entries with unrecognized keys
   */
  public HiddenState(List<String> labels, long[] codes, List<KeyValue> unknown) {
    this.labels = labels;
    this.codes = codes;
    this.unknown = unknown;
  }

  @Override
  public boolean equals(Object other) {
    return this == other || other instanceof HiddenState that && Arrays.equals(codes, that.codes)
        && labels.equals(that.labels) && unknown.equals(that.unknown);
  }

  @Override
  public int hashCode() {
    long hash = unknown.hashCode();
    for (long code : codes) {
      // The hashed values are small or round numbers, so a smaller multiplier would cause many collisions.
      hash = (hash ^ code) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 32;
    }
    return (int) hash;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < codes.length; i++) {
      text.append(i == 0 ? "" : "; ").append(labels.get(i)).append(" = ").append(codes[i]);
    }
    unknown.forEach(entry -> text.append("; ").append(entry));
    return text.toString();
  }

  /**
   * Reads the hidden state of a cluster: everything that can affect a later step but is not in the projection. Not
   * thread-safe.
   *
   * <p>Incarnations are renumbered so that equivalent states compare equal: 0 is none, 1 to n are the running
   * processes, and other incarnations follow in order of appearance.
   *
   * <p>The following are omitted because they cannot affect a later step:
   * <ul>
   * <li>Incarnation numbers are only compared for equality, and each new one is unique.
   * <li>Heartbeat counters are only compared for equality. The projection shows who has monitored the current heartbeat
   * for long enough, and which of two clones sent it.
   * <li>Samples of earlier heartbeats never match again, since counters only increase and incarnations are unique. The
   * node is not silent, and the next poll restarts the timeout.
   * <li>Samples of a process whose lease has expired are discarded by its next heartbeat, and unusable until then.
   * <li>The address of a dead process is overwritten by the next process that takes over the record or joins.
   * <li>Obsolete suspicions name an earlier heartbeat or an incarnation that can no longer vote. Neither recurs.
   * <li>Absolute clock values are only used in differences.
   * <li>The age of a lease is irrelevant: a clock only advances to the lease's expiry, or by the failure timeout with
   * heartbeats in between. For a paused process it only matters that a lease was granted.
   * <li>Monitoring time beyond the failure timeout leaves the node silent.
   * <li>The format marker is written by any joining process if it is missing.
   * <li>The primary's election time is wall-clock time, for display only.
   * <li>Receipt tokens are compared only to resolve an unknown outcome, which a process does before any other step.
   * <li>The change log yields the same view as the records, which {@link ProductionInvariants#CHANGES} checks.
   * <li>{@code UnmodelledData} is never read, and {@code StoreRules} and {@code LayerRule} forbid writing it.
   * <li>Store versions are not persisted by the protocol, and transactions do not span steps.
   * </ul>
   */
  static final class Reader {
    private final SimulatedCluster cluster;
    private final List<NodeId> nodes;
    private final int processes;
    private final List<String> labels = new ArrayList<>();
    private final List<String> addresses;

    // The recognized store keys. Each is encoded by this reader, mapped to a TLA+ variable, or listed as irrelevant in
    // the class comment.
    private final Set<Bytes> known = new HashSet<>();
    private final Predicate<Bytes> isReadElsewhere;
    private final List<KeyRange> suspicions;
    private final KeyRange changes;
    private final Map<Bytes, Boolean> isRecognized = new HashMap<>();

    // Scratch state for one call of read().
    private final long[] incarnations;
    private int numbered;
    private long[] codes;
    private int length;

    /** @param isReadElsewhere matches the store keys that do not belong to the membership protocol */
    Reader(SimulatedCluster cluster, Predicate<Bytes> isReadElsewhere) {
      this.cluster = cluster;
      this.isReadElsewhere = isReadElsewhere;
      this.nodes = cluster.constants().nodes();
      this.processes = cluster.processNames().size();
      this.addresses = IntStream.range(0, processes).mapToObj(cluster::address).toList();
      Keys keys = cluster.keys();
      nodes.forEach(node -> known.addAll(List.of(keys.node(node), keys.heartbeat(node), keys.receipt(node))));
      known.addAll(List.of(keys.viewNumber(), keys.primary(), keys.incarnation(), keys.format()));
      this.changes = keys.changes();
      this.suspicions = nodes.stream().map(keys::suspicions).toList();
      this.incarnations = new long[processes + 2 * nodes.size() + 1];
      for (String process : cluster.processNames()) {
        labels.add("lease of " + process + " granted");
      }
      for (NodeId node : nodes) {
        labels.add("incarnation in the record of " + node);
        labels.add("address of " + node);
        labels.add("incarnation in the heartbeat of " + node);
      }
      labels.add("incarnation of the primary");
    }

    HiddenState read() {
      Registry registry = cluster.registry();
      Map<NodeId, Heartbeat> heartbeats = registry.heartbeats();
      registry.records();
      codes = new long[labels.size()];
      length = 0;
      for (numbered = 0; numbered < processes; numbered++) {
        incarnations[numbered] = cluster.isOutdated(numbered) ? -1 - numbered : cluster.process(numbered).incarnation();
      }
      for (int i = 0; i < processes; i++) {
        add(cluster.process(i).lease().granted() ? 1 : 0);
      }
      for (NodeId node : nodes) {
        NodeRecord record = registry.record(node);
        Heartbeat heartbeat = heartbeats.get(node);
        add(record == null ? 0 : codeOf(record.incarnation()));
        add(record == null || cluster.ownerOf(node, record) < 0 ? 0 : 1 + addresses.indexOf(record.address()));
        add(heartbeat == null ? 0 : codeOf(heartbeat.incarnation()));
      }
      PrimaryRecord primary = registry.primary();
      add(primary.holder().isEmpty() ? 0 : codeOf(primary.holder().get().incarnation()));
      return new HiddenState(labels, codes, unknown());
    }

    private void add(long code) {
      codes[length++] = code;
    }

    private long codeOf(long incarnation) {
      for (int i = 0; i < numbered; i++) {
        if (incarnations[i] == incarnation) {
          return i + 1L;
        }
      }
      incarnations[numbered++] = incarnation;
      return numbered;
    }

    /** Returns the entries with unrecognized keys verbatim, so that a new kind of stored data is still compared. */
    private List<KeyValue> unknown() {
      List<KeyValue> unknown = List.of();
      for (KeyValue entry : cluster.snapshot().store()) {
        if (!isRecognized.computeIfAbsent(entry.key(), this::recognizes)) {
          unknown = unknown.isEmpty() ? new ArrayList<>() : unknown;
          unknown.add(entry);
        }
      }
      return unknown;
    }

    private boolean recognizes(Bytes key) {
      return known.contains(key) || changes.contains(key) || isSuspicion(key) || isReadElsewhere.test(key);
    }

    private boolean isSuspicion(Bytes key) {
      for (KeyRange range : suspicions) {
        if (range.contains(key)) {
          return true;
        }
      }
      return false;
    }
  }
}
