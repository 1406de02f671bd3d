package dev.rollcall.tools.operate;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.DeadNodeRemoval;
import dev.rollcall.protocol.DeadNodeRemoval.Observation;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.status.HeartbeatStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.Rollcall;
import java.time.Duration;
import java.util.Optional;

/** The watch over a node that is to be removed, for as long as it shows no sign of life. Not thread-safe. */
final class DeadNodeWatch {
  private static final Duration LINE_EVERY = Duration.ofSeconds(5);

  private final CommandEnvironment environment;
  private final DeadNodeRemoval removal;
  private final NodeStatus node;
  private final MembershipConfig config;
  private Optional<HeartbeatStatus> heartbeat;
  private Observation observation;
  private long lastLine;

  /**
   * @param node as it was found
   */
  DeadNodeWatch(CommandEnvironment environment, DeadNodeRemoval removal, NodeStatus node, MembershipConfig config) {
    this.environment = environment;
    this.removal = removal;
    this.node = node;
    this.config = config;
    this.heartbeat = node.heartbeat();
  }

  /**
   * Watches until the node is dead for certain and the others had the time to beat. Changes nothing.
   *
   * @return the cluster as it is then; empty if there is nothing to close, or it must not be closed
   */
  Optional<ObservedCluster> keep(Sampler others) {
    long begun = environment.clock().nanos();
    lastLine = begun - LINE_EVERY.toNanos();
    while (true) {
      observation = removal.poll();
      if (!isTheSameAndStill()) {
        return Optional.empty();
      }
      Optional<ObservedCluster> seen = others.poll();
      boolean dead = observation.isDead();
      boolean othersHadTime = environment.clock().nanos() - begun >= config.failureTimeout().toNanos();
      if (dead && seen.isPresent() && (othersHadTime || seen.get().allHaveBeatenBut(node.node()))) {
        endLine();
        return seen;
      }
      progress(dead);
      pause("nothing was changed");
    }
  }

  /**
   * Closes the record; watches again first if the watch was interrupted.
   *
   * @return whether there is none any more; false if it must not be closed
   */
  boolean close() {
    while (true) {
      observation = removal.advance();
      if (observation.record().isEmpty()) {
        return true;
      }
      if (!isTheSameAndStill()) {
        return false;
      }
      progress(observation.isDead());
      pause("see scripts/rollcall status for what was done");
    }
  }

  private void pause(String whatWasDone) {
    if (!environment.clock().pause(DeadNodeRemoval.pause(config))) {
      throw new BadInputException("interrupted; " + whatWasDone);
    }
  }

  /** Returns whether it is the record that was found, and its process has given no sign of life. */
  private boolean isTheSameAndStill() {
    boolean same =
        observation.record().map(NodeRecord::incarnation).filter(now -> now == node.incarnation()).isPresent();
    boolean still = observation.heartbeat().isEmpty()
        || observation.heartbeat().map(beat -> new HeartbeatStatus(beat.incarnation(), beat.counter()))
            .equals(heartbeat);
    boolean watchable = !same || observation.heartbeat().isPresent() || observation.isDead();
    if (!watchable) {
      throw new BadInputException("node " + node.node() + " is " + observation.record().orElseThrow().state().specName()
          + " but has no heartbeat that could be watched: what the store holds is damaged. Nothing was changed; "
          + "a new process of the node cannot take it over either, so restore its key from a backup");
    }
    return same && still;
  }

  /** Says why the record was not closed; returns the exit code. */
  int tell() {
    endLine();
    if (observation.record().isEmpty()) {
      System.out.println(node.node() + " has no record any more: it left, or somebody else removed it.");
      return Rollcall.VERIFIED;
    }
    long incarnation = observation.record().get().incarnation();
    System.err.println("refused: " + (incarnation == node.incarnation()
        ? node.node() + " sends heartbeats, so its process is alive; its address is " + node.address()
            + ". Make it leave, or stop "
            + "it first"
        : "a new process of " + node.node() + " has joined meanwhile, in incarnation " + incarnation)
        + ". It was not removed.");
    return Rollcall.VIOLATION;
  }

  private void progress(boolean dead) {
    String line = "  " + node.node() + (observation.heartbeat().isEmpty()
        ? " is " + observation.record().orElseThrow().state().specName() + "; watching the other heartbeats"
        : " has been still for " + Seconds.text(observation.watched()) + " of " + Seconds.text(observation.timeout())
            + (dead ? "; watching the other heartbeats" : ""));
    if (environment.operator().seesErrors()) {
      System.err.print("\r" + line + "\u001b[K");
      System.err.flush();
    } else if (environment.clock().nanos() - lastLine >= LINE_EVERY.toNanos()) {
      lastLine = environment.clock().nanos();
      System.err.println(line);
    }
  }

  private void endLine() {
    if (environment.operator().seesErrors()) {
      System.err.print("\r\u001b[K");
    }
  }
}
