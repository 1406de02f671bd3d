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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What a simulated cluster holds beyond its projection, in a normal form: numbers, each under a label. Immutable. */
public final class HiddenState {
  private final List<String> labels;
  private final long[] codes;
  private final List<KeyValue> unknown;

  /**
   * @param labels of the codes, shared by all states of a cluster
   * @param codes never changed afterwards
   * @param unknown what the store holds under keys that no number stands for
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
      // Codes are small or round: a smaller factor puts many in the same place.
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
   * Reads the hidden state of a cluster: all that a later step may depend on and the projection does not show. Not
   * thread-safe.
   *
   * <p>An incarnation is replaced by its process, so that paths with different numbers agree: 0 is none, 1 to n are the
   * running processes, and the incarnations of others follow in the order in which they are met.
   *
   * <p>Left out, as no later step can tell:
   * <ul>
   * <li>numbers of incarnations: they are only compared for equality, and a new one differs from all others
   * <li>counters of heartbeats: they are only compared for equality; the projection shows who has watched the current
   * one for long enough, and which of two clones has sent it
   * <li>sightings of former heartbeats: an incarnation's counter only rises and incarnations are not given out twice,
   * so a former heartbeat never comes back: its node is not silent, and the next poll begins again
   * <li>sightings of a watch whose process lost its lease: the next heartbeat forgets them, and no action before it may
   * use them
   * <li>the address in a record whose process is gone: the next process that takes the record over or joins writes its own
   * <li>suspicions that no longer count: they name a former heartbeat of the target or a voter's incarnation that may
   * no longer vote, and neither comes back
   * <li>the time on the clocks: only differences are ever taken
   * <li>the age of a lease: a clock moves only to where a lease ends, or for the failure timeout with heartbeats in
   * between; one of a paused process counts because there was one
   * <li>how much longer than the failure timeout a node was watched: it is silent from then on
   * <li>whether the store names its format: a process that joins writes it where it is missing
   * <li>when the primary was elected: it is wall-clock time, for people only
   * <li>tokens of receipts: only a process that has not settled an outcome compares one, and it does nothing else
   * before
   * <li>the log of changes: a process that reads it adopts the view that the records show, which {@link
   * ProductionInvariants#CHANGES} checks
   * <li>{@link OtherData}: no step reads it, and {@link StoreRules} checks that none changes it
   * <li>versions of the store: the protocol stores none, and transactions do not span steps
   * </ul>
   */
  static final class Reader {
    private final SimulatedCluster cluster;
    private final List<NodeId> nodes;
    private final int processes;
    private final List<String> labels = new ArrayList<>();
    private final List<String> addresses;

    // Where the store holds what is coded, what the projection shows, and what is declared to make no difference.
    private final Set<Bytes> known = new HashSet<>();
    private final Predicate<Bytes> isReadElsewhere;
    private final List<KeyRange> suspicions;
    private final KeyRange changes;

    // During one reading.
    private final long[] incarnations;
    private int met;
    private long[] codes;
    private int length;

    /** @param isReadElsewhere keys of the store that are not of the membership */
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

    /** Returns the hidden state as it is now. */
    HiddenState read() {
      Registry registry = cluster.registry();
      Map<NodeId, Heartbeat> heartbeats = registry.heartbeats();
      registry.records();
      codes = new long[labels.size()];
      length = 0;
      for (met = 0; met < processes; met++) {
        incarnations[met] = cluster.isOutdated(met) ? -1 - met : cluster.process(met).incarnation();
      }
      for (int i = 0; i < processes; i++) {
        add(cluster.process(i).lease().granted() ? 1 : 0);
      }
      for (NodeId node : nodes) {
        NodeRecord record = registry.record(node);
        Heartbeat heartbeat = heartbeats.get(node);
        add(record == null ? 0 : whose(record.incarnation()));
        add(record == null || cluster.ownerOf(node, record) < 0 ? 0 : 1 + addresses.indexOf(record.address()));
        add(heartbeat == null ? 0 : whose(heartbeat.incarnation()));
      }
      PrimaryRecord primary = registry.primary();
      add(primary.holder().isEmpty() ? 0 : whose(primary.holder().get().incarnation()));
      return new HiddenState(labels, codes, unknown());
    }

    private void add(long code) {
      codes[length++] = code;
    }

    private long whose(long incarnation) {
      for (int i = 0; i < met; i++) {
        if (incarnations[i] == incarnation) {
          return i + 1L;
        }
      }
      incarnations[met++] = incarnation;
      return met;
    }

    /** What no code stands for is kept as it is, so that nothing new in the store goes unseen. */
    private List<KeyValue> unknown() {
      List<KeyValue> unknown = List.of();
      for (KeyValue entry : cluster.snapshot().store()) {
        if (!known.contains(entry.key()) && !changes.contains(entry.key()) && !isSuspicion(entry.key())
            && !isReadElsewhere.test(entry.key())) {
          unknown = unknown.isEmpty() ? new ArrayList<>() : unknown;
          unknown.add(entry);
        }
      }
      return unknown;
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
