package dev.rollcall.tools.operate;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.ClusterMember;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MemberHealth;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.SettingsMismatchException;
import dev.rollcall.UnsupportedFormatException;
import dev.rollcall.status.HeartbeatStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.text.ControlCharacters;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.cli.StoreDiagnosis;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Runs the member of the {@code node} command from joining to shutdown. Used once, by one thread. */
final class NodeRun {
  private static final Duration POLL = Duration.ofMillis(250);

  private final ClusterMember member;
  private final StatusReader reader;
  private final StoreDiagnosis diagnosis;
  private final EventLines events;
  private final ShutdownReasons shutdown;
  private final Duration leaveTimeout;
  private final Set<String> printedFindings = new HashSet<>();

  NodeRun(ClusterMember member, Store store, StoreDiagnosis diagnosis, EventLines events, ShutdownReasons shutdown,
      Duration leaveTimeout) {
    this.member = member;
    this.reader = new StatusReader(store, member.cluster());
    this.diagnosis = diagnosis;
    this.events = events;
    this.shutdown = shutdown;
    this.leaveTimeout = leaveTimeout;
  }

  /** Joins the cluster, runs until a shutdown is requested, and returns the exit code. */
  int run(List<ActorId> actors) {
    Optional<NodeStatus> earlier = record();
    earlier.ifPresent(old -> events.print("waiting", "reason", "the record of an earlier process",
        "incarnation", old.incarnation(), "state", old.state().specName(), "address", old.address()));
    CompletableFuture<MembershipView> joined = member.join();
    while (!joined.isDone()) {
      Optional<Reason> reason = shutdown.await(POLL);
      if (reason.isPresent()) {
        return shutDown(reason.get());
      }
      printHealth();
      earlier.ifPresent(this::requireDead);
    }
    requireJoined(joined);
    diagnosis.storeAnswered();
    actors.forEach(actor -> member.actors().activate(actor)
        .whenComplete((epoch, failure) -> reportRefusal(actor, failure)));
    Optional<Reason> reason = Optional.empty();
    while (reason.isEmpty()) {
      printHealth();
      reason = shutdown.await(POLL);
    }
    return shutDown(reason.get());
  }

  /** Prints changes of the health. The node outlasts an outage, so it prints each finding once per outage. */
  private void printHealth() {
    MemberHealth health = member.health();
    events.health(health);
    if (health.storeReachable()) {
      printedFindings.clear();
    } else {
      diagnosis.findings().stream().filter(printedFindings::add).forEach(System.err::println);
    }
  }

  /** Returns this node's stored status; empty if it has no record or the store is unavailable. */
  private Optional<NodeStatus> record() {
    try {
      return reader.read().flatMap(cluster -> cluster.node(member.node()));
    } catch (StoreUnavailableException e) {
      return Optional.empty();
    }
  }

  /** Throws if an earlier process with this node id is still sending heartbeats. */
  private void requireDead(NodeStatus earlier) {
    if (member.state() == NodeState.LEFT && record().filter(now -> now.incarnation() == earlier.incarnation())
        .filter(now -> counter(now) > counter(earlier)).isPresent()) {
      throw new BadInputException("another live process is node " + member.node() + " of cluster " + member.cluster()
          + ": incarnation " + earlier.incarnation() + ", address " + ControlCharacters.escape(earlier.address())
          + ". Make it leave, or stop it, or give this one another --id");
    }
  }

  private static long counter(NodeStatus status) {
    return status.heartbeat().map(HeartbeatStatus::counter).orElse(0L);
  }

  private static void requireJoined(CompletableFuture<MembershipView> joined) {
    try {
      joined.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof DamagedValueException || e.getCause() instanceof UnsupportedFormatException
          || e.getCause() instanceof SettingsMismatchException) {
        throw (RuntimeException) e.getCause();
      }
      throw e;
    }
  }

  private void reportRefusal(ActorId actor, Throwable failure) {
    if (failure instanceof ActorRefusedException refused) {
      events.print("not-activated", "actor", actor, "reason", refused.reason());
    }
  }

  private int shutDown(Reason reason) {
    if (reason == Reason.SUPERSEDED) {
      return Rollcall.VIOLATION;
    }
    events.print("leaving");
    Optional<String> failure = leave(reason == Reason.SIGNAL);
    failure.ifPresentOrElse(why -> events.print("ended-without-leaving", "reason", why), () -> events.print("gone"));
    return Rollcall.exitCode(failure.isEmpty());
  }

  /** Leaves the cluster, or returns why the node has not left. Neither an eviction nor a first signal ends the wait. */
  private Optional<String> leave(boolean wasSignalled) {
    CompletableFuture<Optional<String>> outcome =
        member.leave().handle((_, failure) -> Optional.ofNullable(failure).map(e -> "leaving failed: " + e));
    outcome.thenRun(() -> shutdown.add(Reason.LEAVE_ENDED));
    long end = System.nanoTime() + leaveTimeout.toNanos();
    int signals = wasSignalled ? 1 : 0;
    while (signals < 2) {
      Optional<Reason> next = shutdown.await(Duration.ofNanos(end - System.nanoTime()));
      if (next.isEmpty()) {
        return Optional.of("leaving took longer than " + leaveTimeout.toSeconds() + " s");
      } else if (next.get() == Reason.LEAVE_ENDED) {
        return outcome.join();
      } else if (next.get() == Reason.SUPERSEDED) {
        return Optional.of("another process took over its id");
      } else if (next.get() == Reason.SIGNAL) {
        signals++;
      }
    }
    return Optional.of("asked a second time");
  }

  enum Reason { SIGNAL, SUPERSEDED, EVICTED, LEAVE_ENDED }

  /** A FIFO queue of the events that shut the node down. Thread-safe. */
  static final class ShutdownReasons {
    private final BlockingQueue<Reason> reasons = new LinkedBlockingQueue<>();

    void add(Reason reason) {
      reasons.add(reason);
    }

    /** Waits for the next shutdown reason; returns empty on timeout. An interrupt counts as a signal. */
    Optional<Reason> await(Duration time) {
      try {
        return Optional.ofNullable(reasons.poll(time.toNanos(), TimeUnit.NANOSECONDS));
      } catch (InterruptedException e) {
        return Optional.of(Reason.SIGNAL);
      }
    }
  }
}
