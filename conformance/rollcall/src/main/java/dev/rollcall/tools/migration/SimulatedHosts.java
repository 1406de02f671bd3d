package dev.rollcall.tools.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.Entry.Txn;
import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.MemberStatus;
import dev.rollcall.runtime.ownership.OwnershipAction;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Tracks each process's claims, that is, the actors or elections that it believes it owns: TLA+ {@code hosted}. Events
 * go through the implementation's own state machine, {@link Machine}, so that the machine's decisions are checked
 * against the specification. Not thread-safe.
 */
final class SimulatedHosts {
  private final SimulatedCluster cluster;
  private final MemberStatus member;

  /** What each process believes it owns, by process index. Copy-on-write, so snapshots can share the list. */
  private List<Claims> claims;

  /**
   * The actors or elections that one process believes it owns.
   *
   * @param incarnation the incarnation of the process when it acquired them
   * @param lapses the number of lease expiries that have been reported to the ownership state machine
   */
  record Claims(long incarnation, long lapses, Map<ActorId, Claim> byName) {
    static final Claims NONE = new Claims(0, 0, Map.of());
  }

  /**
   * A process's ownership of one actor or election.
   *
   * @param lapses how many times the process's lease had expired before it became the owner
   */
  record Claim(Entry entry, long lapses) {}

  SimulatedHosts(SimulatedCluster cluster, boolean ofElections) {
    this.cluster = cluster;
    this.member =
        new MemberStatus(ofElections ? MemberStatus.Kind.ELECTION : MemberStatus.Kind.ACTOR, MemberStatus.Phase.ACTIVE,
            true);
    this.claims = cluster.processNames().stream().map(process -> Claims.NONE).toList();
  }

  ActorHost host(int process) {
    return new ActorHost(cluster.nodeOf(process), claims.get(process).incarnation());
  }

  /** Returns the epoch in which the process holds the actor, or 0 if it does not hold it. */
  long epoch(int process, ActorId actor) {
    return entry(process, actor).held();
  }

  /** Returns whether the process may currently run the actor's application code. */
  boolean runs(int process, ActorId actor) {
    return entry(process, actor).mayWork() && cluster.process(process).lease().isLive(cluster.reading(process));
  }

  /** Returns whether the process's lease has expired and been renewed since it acquired the actor or election. */
  boolean hasLapsed(int process, ActorId actor) {
    return claims.get(process).byName().get(actor).lapses() != cluster.process(process).lapses();
  }

  private Entry entry(int process, ActorId actor) {
    Claim claim = claims.get(process).byName().get(actor);
    return claim == null ? Entry.NONE : claim.entry();
  }

  /** Records that the process has acquired the actor in this epoch, as confirmed by the store. */
  void acquired(int process, ActorId actor, long epoch) {
    Entry asked = after(Entry.NONE,
        member.kind() == MemberStatus.Kind.ELECTION ? OwnershipAction.CAMPAIGN : OwnershipAction.ACTIVATE,
        OwnershipAction.ARRIVE);
    Entry held = Machine.step(member, asked, OwnershipAction.ACQUIRED, epoch).orElseThrow().entry();
    put(process, actor, held);
  }

  /**
   * Returns the ownership state in which the actor has stopped but is not yet released. Records nothing, because the
   * specification stops and releases an actor in one atomic step, which may be refused.
   *
   * @throws IllegalStateException if the actor is still running; another process could start it as soon as the release
   *     commits
   */
  Entry stopped(int process, ActorId actor, Txn txn) {
    Entry held = entry(process, actor);
    if (held.held() == 0) {
      return held;
    }
    OwnershipAction request = txn == Txn.MOVE ? OwnershipAction.MOVE
        : member.kind() == MemberStatus.Kind.ELECTION ? OwnershipAction.RESIGN : OwnershipAction.DEACTIVATE;
    Entry stopped = txn == Txn.ABANDON ? after(held, OwnershipAction.BEGIN, OwnershipAction.THROW)
        : after(held, OwnershipAction.BEGIN, OwnershipAction.RETURN, request, OwnershipAction.RETURN);
    if (stopped.txn() != txn || stopped.mayWork() || stopped.work() != Entry.Work.IDLE) {
      throw new IllegalStateException(actor + " has not stopped for the transaction that gives it up: " + stopped);
    }
    return stopped;
  }

  /** Records that the transaction that releases a {@linkplain #stopped stopped} actor is in flight. */
  void releasing(int process, ActorId actor, Entry stopped) {
    put(process, actor, stopped);
  }

  /** Updates the ownership state with the result of the transaction that releases the actor or election. */
  void settled(int process, ActorId actor, Entry stopped, OwnershipAction result) {
    put(process, actor, after(stopped, result));
  }

  /** Makes a process drop all its actors or elections, after NodeLeave or when its incarnation ends. */
  void end(int process) {
    Claims before = claims.get(process);
    replace(process, before.incarnation(), before.lapses(), (actor, entry) -> after(entry, OwnershipAction.END));
  }

  /**
   * Notifies the ownership state machine when an incarnation has ended, or a lease has expired and been renewed. A
   * process can lose ownership through an expiry while the store still lists it as the owner. It then keeps its local
   * entry, because it still has to clear the stored record.
   */
  void follow(int process, Supplier<Placements> stored) {
    ProcessState state = cluster.process(process);
    Claims before = claims.get(process);
    if (before == Claims.NONE) {
      return;
    }
    if (state.incarnation() != before.incarnation()) {
      end(process);
    } else if (state.lapses() != before.lapses()) {
      replace(process, before.incarnation(), state.lapses(), (actor, entry) -> {
        Entry renewed = after(entry, OwnershipAction.LAPSE, OwnershipAction.RENEW);
        return stored.get().placement(actor).epoch() == renewed.held() ? renewed
            : after(renewed, OwnershipAction.DENIED);
      });
    }
  }

  /** Applies the events in order to an actor's ownership state, skipping those that are not enabled. */
  private Entry after(Entry entry, OwnershipAction... events) {
    Machine.Step now = new Machine.Step(member, entry, List.of());
    for (OwnershipAction event : events) {
      now = Machine.step(now.status(), now.entry(), event, 0).orElse(now);
    }
    return now.entry();
  }

  private void put(int process, ActorId actor, Entry entry) {
    ProcessState state = cluster.process(process);
    Map<ActorId, Claim> changed = new HashMap<>(claims.get(process).byName());
    changed.put(actor, new Claim(entry, state.lapses()));
    set(process, state.incarnation(), state.lapses(), changed);
  }

  private void replace(int process, long incarnation, long lapses, BiFunction<ActorId, Entry, Entry> step) {
    Map<ActorId, Claim> changed = new HashMap<>(claims.get(process).byName());
    changed.replaceAll((actor, claim) -> new Claim(step.apply(actor, claim.entry()), claim.lapses()));
    set(process, incarnation, lapses, changed);
  }

  private void set(int process, long incarnation, long lapses, Map<ActorId, Claim> byName) {
    byName.values().removeIf(claim -> claim.entry().held() == 0);
    Claims now = byName.isEmpty() ? Claims.NONE : new Claims(incarnation, lapses, Map.copyOf(byName));
    if (!claims.get(process).equals(now)) {
      List<Claims> changed = new ArrayList<>(claims);
      changed.set(process, now);
      claims = List.copyOf(changed);
    }
  }

  /** Returns the local ownership state of all processes. Returns the same instance while that state is unchanged. */
  List<Claims> snapshot() {
    return claims;
  }

  void restore(List<Claims> earlier) {
    claims = earlier;
  }
}
