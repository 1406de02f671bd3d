package dev.rollcall.protocol;

import dev.rollcall.Fence;
import dev.rollcall.NodeId;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadView;

/**
 * Rejects a primary's writes once its term has ended. Immutable.
 *
 * <p>TLA+: {@code PrimaryClaimIsCurrent}, applied to application writes.
 */
public record PrimaryFence(Keys keys, NodeId node, long incarnation, long term) implements Fence {

  /**
   * Returns the fence of a primary.
   *
   * @throws IllegalStateException if the process does not believe that it is primary
   */
  public static PrimaryFence of(NodeContext context, ProcessState process) {
    if (!process.believesPrimary()) {
      throw new IllegalStateException(context.self() + " is not primary, so it has no fence");
    }
    return new PrimaryFence(context.keys(), context.self(), process.incarnation(), process.primaryTerm());
  }

  @Override
  public long token() {
    return term;
  }

  @Override
  public void check(ReadView transaction) {
    PrimaryRecord primary = new Registry(transaction, keys).primary();
    if (!primary.isHeldBy(node, incarnation, term)) {
      throw new StaleFenceException(node + " was primary in term " + term + ", which has ended: " + primary.holder()
          .map(h -> "term " + primary.term() + " is held by " + h.node() + " (incarnation " + h.incarnation() + ")")
          .orElse("there has been no primary since term " + primary.term()));
    }
  }
}
