package dev.rollcall.runtime;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Writes joins, leaves and failures of simulated nodes directly to the store, and records these changes. */
public final class OtherNodes {
  private final Store store;
  private final Keys keys;
  private final SplittableRandom random;
  private final List<MembershipChange> changes = new ArrayList<>();

  public OtherNodes(Store store, Keys keys, long seed) {
    this.store = store;
    this.keys = keys;
    this.random = new SplittableRandom(seed);
  }

  public SplittableRandom random() {
    return random;
  }

  public List<MembershipChange> changes() {
    return List.copyOf(changes);
  }

  /** Applies random membership changes to five nodes. The number of changes is random and below the bound. */
  public void changeSome(int bound) {
    for (int i = random.nextInt(bound); i > 0; i--) {
      change(NodeId.of("m" + random.nextInt(5)));
    }
  }

  /** Joins the node if it is not a member. Otherwise, randomly removes it or marks it as failed. */
  public void change(NodeId node) {
    StoreFixture.commit(store, transaction -> {
      WritableRegistry registry = Registry.writable(transaction, keys);
      NodeRecord record = registry.record(node);
      long next = registry.viewNumber() + 1;
      if (record == null || record.state() == NodeState.FAILED) {
        long incarnation = registry.nextIncarnation();
        registry.putRecord(node, active(incarnation, node + ":1"));
        registry.installView();
        changes.add(new MembershipChange(next, node, Kind.JOINED, incarnation, node + ":1", Tags.NONE));
      } else if (random.nextBoolean()) {
        registry.fail(node);
        changes.add(new MembershipChange(next, node, Kind.FAILED, record.incarnation()));
      } else {
        registry.putRecord(node, null);
        registry.installView();
        changes.add(new MembershipChange(next, node, Kind.LEFT, record.incarnation()));
      }
    });
  }

  /** Returns the record of an Active node that states no lease and no settings. */
  public static NodeRecord active(long incarnation, String address) {
    return new NodeRecord(NodeState.ACTIVE, incarnation, address, Optional.empty(), Tags.NONE);
  }
}
