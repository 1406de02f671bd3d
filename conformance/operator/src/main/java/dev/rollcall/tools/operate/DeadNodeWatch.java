package dev.rollcall.tools.operate;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.DeadNodeRemoval;
import dev.rollcall.protocol.DeadNodeRemoval.Observation;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.status.HeartbeatStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.text.ControlCharacters;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.Rollcall;
import java.time.Duration;
import java.util.Optional;

/** Watches a node's heartbeat before and during its removal, and aborts if the node is alive. Not thread-safe. */
final class DeadNodeWatch {
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private final CommandEnvironment environment;
  private final DeadNodeRemoval removal;
  private final NodeStatus node;
  private final MembershipConfig config;
  private Optional<HeartbeatStatus> heartbeat;
  private Observation observation;
  private long lastLine;

  DeadNodeWatch(CommandEnvironment environment, DeadNodeRemoval removal, NodeStatus node, MembershipConfig config) {
    this.environment = environment;
    this.removal = removal;
    this.node = node;
    this.config = config;
    this.heartbeat = node.heartbeat();
  }

  /**
   * Waits until the node counts as dead and the other nodes have had time to send a heartbeat. Writes nothing.
   *
   * @return the latest cluster status; empty if the node is alive, has rejoined, or is already gone
   */
  Optional<ObservedCluster> awaitDead(Sampler others) {
    long begun = environment.clock().nanos();
    lastLine = begun - PROGRESS_INTERVAL.toNanos();
    while (true) {
      observation = removal.poll();
      if (!isUnchanged()) {
        return Optional.empty();
      }
      Optional<ObservedCluster> seen = others.poll();
      boolean dead = observation.isDead();
      boolean othersHadTime = seen.isPresent() && environment.clock().nanos() - begun >= seen.get().sample().toNanos();
      if (dead && seen.isPresent() && (othersHadTime || seen.get().allSentHeartbeatExcept(node.node()))) {
        endLine();
        return seen;
      }
      progress(dead);
      pause("nothing was changed");
    }
  }

  /**
   * Removes the node's record. After a long gap in polling, first monitors the node's heartbeat again to confirm that
   * it is dead.
   *
   * @return true if the record is gone; false if the node is alive or has rejoined
   */
  boolean remove() {
    while (true) {
      observation = removal.advance();
      if (observation.record().isEmpty()) {
        return true;
      }
      if (!isUnchanged()) {
        return false;
      }
      progress(observation.isDead());
      pause("see scripts/rollcall status for the current state");
    }
  }

  private void pause(String advice) {
    if (!environment.clock().pause(DeadNodeRemoval.pause(config))) {
      throw new BadInputException("interrupted; " + advice);
    }
  }

  /** Returns whether the node still has the same incarnation and has sent no new heartbeat. */
  private boolean isUnchanged() {
    boolean same =
        observation.record().map(NodeRecord::incarnation).filter(now -> now == node.incarnation()).isPresent();
    boolean silent = observation.heartbeat().isEmpty()
        || observation.heartbeat().map(beat -> new HeartbeatStatus(beat.incarnation(), beat.counter()))
            .equals(heartbeat);
    boolean watchable = !same || observation.heartbeat().isPresent() || observation.isDead();
    if (!watchable) {
      throw new BadInputException("node " + node.node() + " is " + observation.record().orElseThrow().state().specName()
          + " but has no heartbeat to watch: the stored data is damaged. Nothing was changed; "
          + "a new process of the node cannot take it over either, so restore its key from a backup");
    }
    return same && silent;
  }

  /** Prints why this command did not remove the node, and returns the exit code. */
  int reportNotRemoved() {
    endLine();
    if (observation.record().isEmpty()) {
      System.out.println(node.node() + " has no record any more: it left, or somebody else removed it.");
      return Rollcall.VERIFIED;
    }
    long incarnation = observation.record().get().incarnation();
    System.err.println("refused: " + (incarnation == node.incarnation()
        ? node.node() + " sends heartbeats, so its process is alive; its address is "
            + ControlCharacters.escape(node.address()) + ". Make it leave, or stop it first"
        : "a new process of " + node.node() + " has joined meanwhile, in incarnation " + incarnation)
        + ". It was not removed.");
    return Rollcall.VIOLATION;
  }

  private void progress(boolean dead) {
    String line = "  " + node.node() + (observation.heartbeat().isEmpty()
        ? " is " + observation.record().orElseThrow().state().specName() + "; watching the other heartbeats"
        : " has been silent for " + Seconds.text(observation.watched()) + " of " + Seconds.text(observation.timeout())
            + (dead ? "; watching the other heartbeats" : ""));
    if (environment.operator().isStderrInteractive()) {
      System.err.print("\r" + line + "\u001b[K");
      System.err.flush();
    } else if (environment.clock().nanos() - lastLine >= PROGRESS_INTERVAL.toNanos()) {
      lastLine = environment.clock().nanos();
      System.err.println(line);
    }
  }

  private void endLine() {
    if (environment.operator().isStderrInteractive()) {
      System.err.print("\r\u001b[K");
    }
  }
}
