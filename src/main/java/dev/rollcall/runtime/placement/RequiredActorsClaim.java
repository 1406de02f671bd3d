package dev.rollcall.runtime.placement;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.RequiredProgress;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Lets one member place a set of required actors for all members that require the same set. The first one claims the
 * work in the store, and reports its progress there. The next one takes over if that member stalls, is no longer
 * Active, or withdraws its claim. Not thread-safe.
 *
 * <p>The primary cannot do this work, because it may require other actors. With a share for each member, each would
 * still have to read all other shares.
 *
 * <p>TLA+: none. A claim is only advice, since any number of members may place an actor at once.
 */
final class RequiredActorsClaim {
  /** A claim is ignored after this many poll intervals without progress. */
  private static final int STALLED_POLLS = 2;

  private final MemberContext member;
  private final long digest;
  private final Deadline stalled;
  private Map<NodeId, RequiredProgress> others = Map.of();
  private boolean isHeld;
  private long reported;

  /** What a member has to do about its required actors. */
  enum Duty {
    PLACE, WAIT,
    /** Another member has just found all of them with a host. */
    NONE
  }

  RequiredActorsClaim(MemberContext member, List<ActorId> required) {
    this.member = member;
    this.stalled = member.clock.deadline();
    String names = required.stream().map(ActorId::value).distinct().sorted().collect(Collectors.joining(" "));
    this.digest = UUID.nameUUIDFromBytes(names.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
  }

  /** Claims the placing of this many actors, unless another member is doing it or has done it. */
  Duty tryClaim(long count) {
    try (Transaction transaction = member.node.begin()) {
      Map<NodeId, RequiredProgress> found = read(new Registry(transaction, member.node.keys(), member.damage::found));
      if (!found.equals(others)) {
        others = found;
        stalled.in(member.settings.pollInterval().multipliedBy(STALLED_POLLS));
      }
      if (found.values().stream().anyMatch(progress -> progress.remaining() == 0)) {
        return Duty.NONE;
      } else if (!found.isEmpty() && !stalled.isDue()) {
        return Duty.WAIT;
      } else if (write(transaction, count) instanceof CommitOutcome.Conflict) {
        return Duty.WAIT;
      }
      isHeld = true;
      return Duty.PLACE;
    }
  }

  /** Returns the claims of other Active processes for the same set of actors. */
  private Map<NodeId, RequiredProgress> read(Registry registry) {
    Map<NodeId, RequiredProgress> claims = Kinds.REQUIRED.byNode(registry);
    claims.remove(member.self);
    claims.values().removeIf(claim -> claim.digest() != digest);
    claims.entrySet().removeIf(claim -> !registry
        .readable(() -> registry.isActive(new ActorHost(claim.getKey(), claim.getValue().incarnation())), false));
    return claims;
  }

  boolean isHeld() {
    return isHeld;
  }

  /** Publishes how many actors remain, if this member holds a claim. A lost report at worst causes a takeover. */
  void report(long remaining) {
    if (isHeld && remaining != reported) {
      try (Transaction transaction = member.node.begin()) {
        write(transaction, remaining);
      }
    }
  }

  private CommitOutcome write(Transaction transaction, long remaining) {
    reported = remaining;
    Kinds.REQUIRED.put(Registry.writable(transaction, member.node.keys()),
        new RequiredProgress(member.process().incarnation(), digest, remaining), member.self);
    return transaction.tryCommit();
  }

  /** Removes this member's claim, if it has one. If the commit fails, the claim remains for the next call. */
  void withdraw() {
    if (isHeld) {
      try (Transaction transaction = member.node.begin()) {
        Kinds.REQUIRED.clear(Registry.writable(transaction, member.node.keys()), member.self);
        isHeld = !(transaction.tryCommit() instanceof CommitOutcome.Committed);
      }
    }
  }
}
