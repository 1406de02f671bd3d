package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.Guarantee.CALLBACKS_ALTERNATE;
import static dev.rollcall.tools.simulate.Guarantee.CLOSED_WORKERS_ARE_FENCED;
import static dev.rollcall.tools.simulate.Guarantee.EPOCHS_RISE;
import static dev.rollcall.tools.simulate.Guarantee.NOTHING_OPENS_AFTER_LEAVE;
import static dev.rollcall.tools.simulate.Guarantee.NOTHING_STARTS_AFTER_CLOSE;
import static dev.rollcall.tools.simulate.Guarantee.ONE_THREAD_HOLDS;
import static dev.rollcall.tools.simulate.Guarantee.ONLY_THE_HOLDERS_FENCE_PASSES;
import static dev.rollcall.tools.simulate.Guarantee.RUNS_ONLY_WHILE_PLACED;
import static dev.rollcall.tools.simulate.Guarantee.STARTS_ONLY_UNDER_LEASE;
import static dev.rollcall.tools.simulate.Guarantee.WORKS_ONLY_WHILE_PLACED;
import static dev.rollcall.tools.simulate.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.WorkKind.WORKER;

import dev.rollcall.ActorHost;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Checks the work of all {@link ScriptedMember}s against the store and the simulator's leases, throughout a scenario.
 * An overlap is allowed only after an expiry, or where the script has granted it. Not thread-safe.
 */
final class WorkChecks {
  private static final Bytes APPLICATION_KEY = Bytes.utf8("application");

  private final Fleet fleet;
  private final BiConsumer<Guarantee, String> violations;
  private final Map<String, WorkKind> kinds = new LinkedHashMap<>();
  private final Map<String, Work> latest = new HashMap<>();
  private final List<Work> running = new ArrayList<>();
  private final Map<String, PlacementRecord> placements = new HashMap<>();
  /** The contents of the store from which {@link #placements} were read. */
  private MemorySnapshot contents;

  private static final class Work {
    private final ScriptedMember member;
    private final String name;
    private final long epoch;
    private final Optional<Fence> fence;
    /** A write that has passed the fence, and is committed only when a successor has started. */
    private Optional<Transaction> lateWrite = Optional.empty();
    private boolean isInCallback = true;
    private boolean isExcused;

    Work(ScriptedMember member, String name, long epoch, Optional<Fence> fence) {
      this.member = member;
      this.name = name;
      this.epoch = epoch;
      this.fence = fence;
    }

    @Override
    public String toString() {
      return "the work on " + name + " at " + member + " in epoch " + epoch;
    }
  }

  WorkChecks(Fleet fleet, BiConsumer<Guarantee, String> violations) {
    this.fleet = fleet;
    this.violations = violations;
  }

  /** Records whether the name is an actor, an election or a lock. */
  void declare(String name, WorkKind kind) {
    kinds.putIfAbsent(name, kind);
  }

  WorkKind kindOf(String name) {
    return kinds.getOrDefault(name, WorkKind.LISTENER);
  }

  /** Checks and runs a start callback. If it throws, the work has ended. */
  void start(ScriptedMember member, WorkKind kind, String name, long epoch, Optional<Fence> fence) {
    if (member.hasCrashed()) {
      return;
    }
    declare(name, kind);
    Work work = new Work(member, name, epoch, fence);
    require(!member.wasClosedEarlier(), NOTHING_STARTS_AFTER_CLOSE, work, "starts after close()");
    require(member.isLeaseValid(), STARTS_ONLY_UNDER_LEASE, work, "starts without a valid lease");
    require(kind != WORKER || !member.isLeaving(), NOTHING_OPENS_AFTER_LEAVE, work, "opens after leave()");
    require(!isWorking(member, name), kind == LOCK ? ONE_THREAD_HOLDS : CALLBACKS_ALTERNATE, work,
        "starts before the member's earlier work has ended");
    Optional.ofNullable(latest.put(name, work)).ifPresent(former -> checkSuccession(former, work, kind));
    work.lateWrite = fence.flatMap(this::write);
    require(work.lateWrite.isPresent() == fence.isPresent(), fencing(kind), work, "starts with a stale fence");
    running.add(work);
    try {
      member.callback("start " + name);
      work.isInCallback = false;
    } finally {
      if (work.isInCallback) {
        running.remove(work);
      }
    }
  }

  private void checkSuccession(Work former, Work next, WorkKind kind) {
    boolean reopens = kind == WORKER && next.member == former.member && next.epoch == former.epoch;
    require(!commits(former.lateWrite), fencing(kind), former, "commits a write after its successor has started");
    require(!commits(former.fence.flatMap(this::write)), fencing(kind), former,
        "passes its fence after its successor has started");
    require(next.epoch > former.epoch || reopens, EPOCHS_RISE, next, "follows " + former);
  }

  private static Guarantee fencing(WorkKind kind) {
    return kind == WORKER ? CLOSED_WORKERS_ARE_FENCED : ONLY_THE_HOLDERS_FENCE_PASSES;
  }

  /** Begins a fenced write, or returns empty if the fence is stale. */
  private Optional<Transaction> write(Fence fence) {
    Transaction transaction = fleet.store().begin();
    try {
      fence.check(transaction);
      transaction.set(APPLICATION_KEY, Bytes.littleEndian(fence.token()));
      return Optional.of(transaction);
    } catch (StaleFenceException e) {
      transaction.close();
      return Optional.empty();
    }
  }

  private static boolean commits(Optional<Transaction> write) {
    boolean isCommitted = write.filter(open -> open.tryCommit() instanceof CommitOutcome.Committed).isPresent();
    write.ifPresent(Transaction::close);
    return isCommitted;
  }

  /** Checks and runs a stop callback. */
  void stop(ScriptedMember member, String name, long epoch) {
    if (member.hasCrashed()) {
      return;
    }
    Work work = find(member, name).filter(found -> found.epoch == epoch).orElse(null);
    if (work == null) {
      violations.accept(CALLBACKS_ALTERNATE, member + " stops " + name + " in epoch " + epoch + " without a start");
      return;
    }
    require(!work.isInCallback, CALLBACKS_ALTERNATE, work, "is stopped during another of its callbacks");
    work.isInCallback = true;
    try {
      member.callback("stop " + name);
    } finally {
      checkPlaced(work);
      running.remove(work);
    }
  }

  /** Checks that all running work has its name. */
  void checkPlaced() {
    running.forEach(this::checkPlaced);
  }

  private void checkPlaced(Work work) {
    if (!work.isExcused && !(isOwner(work.member, work.name) && placement(work.name).epoch() == work.epoch)) {
      work.isExcused = work.member.hasCrashed() || !work.member.isLeaseValid() || work.member.mayOverlap();
      require(work.isExcused, WORKS_ONLY_WHILE_PLACED, work,
          "still runs under a valid lease, but the store no longer assigns the name to it");
    }
  }

  /** Checks that the member reports no ownership that it does not have. */
  void checkQueries(ScriptedMember member) {
    boolean hasLease = member.isLeaseValid();
    for (String name : kinds.keySet()) {
      if (!member.hasCrashed() && !(hasLease && isOwner(member, name)) && member.isReporting(name)) {
        violations.accept(RUNS_ONLY_WHILE_PLACED, member + " reports that it owns " + name + ", but "
            + (hasLease ? "the store does not assign the name to it" : "its lease has expired"));
      }
    }
  }

  Condition hasNoOrphans(ScriptedMember member) {
    return new Condition(member + (member.isLive() ? " works on exactly the names that it owns" : " has no work"),
        () -> member.hasCrashed() || kinds.keySet().stream()
            .allMatch(name -> isWorking(member, name) == (member.isLive() && isOwner(member, name))));
  }

  boolean isWorking(ScriptedMember member, String name) {
    return find(member, name).isPresent();
  }

  boolean isOwner(ScriptedMember member, String name) {
    ActorHost host = placement(name).host().orElse(null);
    return host != null && !host.isReleased() && host.node().equals(member.node());
  }

  PlacementRecord placement(String name) {
    if (contents != fleet.store().snapshot()) {
      contents = fleet.store().snapshot();
      placements.clear();
    }
    return placements.computeIfAbsent(name, any -> kindOf(name).stored(name).read(contents, fleet.keys()));
  }

  private Optional<Work> find(ScriptedMember member, String name) {
    return running.stream().filter(work -> work.member == member && work.name.equals(name)).findFirst();
  }

  private void require(boolean holds, Guarantee guarantee, Work work, String otherwise) {
    if (!holds) {
      violations.accept(guarantee, work + " " + otherwise);
    }
  }
}
