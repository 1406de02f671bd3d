package dev.rollcall.runtime.placement;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.StatedStrategy;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * States the strategy of a host that rebalances, and compares it with those of the others. Hosts with different
 * strategies would move actors back and forth without end. Custom strategies cannot be compared, so they count as
 * equal, and {@link MisplacedActors} bounds their moves. Not thread-safe.
 *
 * <p>TLA+: none; it only withholds steps that no fairness condition requires.
 */
final class StrategyAgreement {
  private final MemberContext member;
  private final String strategy;
  /** When to store this member's strategy; unset once it is stored. */
  private final Deadline due;
  private long incarnation;
  private boolean isPaused;

  StrategyAgreement(MemberContext member, String strategy) {
    this.member = member;
    this.strategy = strategy;
    this.due = member.clock.deadline();
  }

  /**
   * Stores this member's strategy, a lease duration after each join. So the write delays neither the join nor the first
   * actors, and precedes the rebalancing that the join causes.
   *
   * @return the nanoseconds until the next call
   */
  long stateIfDue() {
    if (incarnation != member.process().incarnation()) {
      incarnation = member.process().incarnation();
      due.in(member.config.leaseDuration());
    } else if (due.isDue()) {
      state();
    }
    return due.left();
  }

  private void state() {
    due.in(member.config.leaseDuration());
    try (Transaction transaction = member.node.begin()) {
      Kinds.STRATEGY.put(Registry.writable(transaction, member.node.keys()), own(), member.self);
      if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
        due.off();
      }
    }
  }

  private StatedStrategy own() {
    return new StatedStrategy(incarnation, strategy);
  }

  /** Reads whether all Active hosts that rebalance have this member's strategy. Call it only before moving actors. */
  boolean allowsMoves() {
    Optional<String> objection = member.readLenient(this::findObjection);
    if (objection.isPresent() && !isPaused) {
      member.log.info("rebalancing paused {}; this host has {}, but {}", member.logId(), strategy, objection.get());
    } else if (objection.isEmpty() && isPaused) {
      member.log.info("rebalancing resumed {}", member.logId());
    }
    isPaused = objection.isPresent();
    return !isPaused;
  }

  private Optional<String> findObjection(Registry registry) {
    Keys keys = registry.keys();
    registry.prefetch(reads -> Stream.of(keys.nodes(), keys.range(Kinds.STRATEGY)).forEach(reads::range));
    Map<NodeId, StatedStrategy> stated = Kinds.STRATEGY.byNode(registry);
    if (!due.isSet() && !own().equals(stated.get(member.self))) {
      due.now(); // The value is damaged, was removed, or was overwritten by a late commit of an earlier process.
    }
    return registry.active().stream().filter(node -> !node.equals(member.self))
        .flatMap(node -> objection(node, registry.existingRecord(node), stated.get(node)).stream()).findFirst();
  }

  private Optional<String> objection(NodeId node, NodeRecord record, @Nullable StatedStrategy stated) {
    return Optional.ofNullable(stated).filter(other -> other.incarnation() == record.incarnation())
        .map(StatedStrategy::description).filter(other -> !other.equals(strategy)).map(other -> node + " has " + other);
  }
}
