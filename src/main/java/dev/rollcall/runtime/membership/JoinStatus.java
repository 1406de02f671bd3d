package dev.rollcall.runtime.membership;

import dev.rollcall.Complaint;
import dev.rollcall.Electorate;
import dev.rollcall.MemberHealth;
import dev.rollcall.SettingsMismatchException;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.detect.ProbedReachability;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.text.ControlCharacters;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records why a join is waiting, for {@link MemberHealth} and the log. The first reason is logged at once, and later
 * ones at most once per lease duration, so that an unstable network does not flood the log. Not thread-safe.
 */
final class JoinStatus {
  private enum Kind { NOTHING, STORE, DELAY, SETTINGS, OTHER_PROCESS, QUORUM }

  private final MemberContext member;
  private final ProbedReachability reachability;
  private final Deadline quiet;
  private Optional<Complaint> reason = Optional.empty();
  private Kind logged = Kind.NOTHING;
  private String loggedDetails = "";
  private @Nullable Heartbeat lastSeen;
  private boolean isAlive;
  private Duration lastWatched = Duration.ZERO;
  private Instant since = Instant.EPOCH;

  JoinStatus(MemberContext member, ProbedReachability reachability) {
    this.member = member;
    this.reachability = reachability;
    this.quiet = member.clock.deadline();
  }

  /** Returns why the join is waiting; empty if no join is waiting. */
  Optional<Complaint> reason() {
    return reason;
  }

  void waitsForNothing() {
    reason = Optional.empty();
    logged = Kind.NOTHING;
    lastSeen = null;
  }

  void waitsForStore() {
    waits(Kind.STORE, "", "the store, which is unavailable");
  }

  void waitsForSettings(SettingsMismatchException mismatch) {
    waits(Kind.SETTINGS, "", "the same settings: " + mismatch.getMessage());
  }

  void waitsForDelay(String text) {
    waits(Kind.DELAY, "", text);
  }

  void waitsForQuorum(Electorate electorate) {
    if (reachability.awaitsInboundProbe()) {
      waitsForInboundProbe();
    } else {
      String council = reachability.describe(electorate);
      waits(Kind.QUORUM, council, "a quorum: it " + council);
    }
  }

  void waitsForInboundProbe() {
    waitsForProbe("If that lasts, check the address, the firewall and the secret, and that the peers send probes");
  }

  void waitsForLiveMember(Duration atMost) {
    waitsForProbe("The cluster has no live member; once that has lasted " + atMost.toMillis() + " ms, it joins alone");
  }

  void waitsForSuccessor() {
    waitsForProbe("It has left the cluster so that the waiting nodes can join");
  }

  private void waitsForProbe(String details) {
    waits(Kind.QUORUM, details, "a quorum: no peer's probe has arrived at its advertised address \""
        + ControlCharacters.escape(member.node.address()) + "\" yet. " + details);
  }

  /**
   * Records that the join waits for another process of the same node.
   *
   * @param other the record of the other process
   * @param heartbeat the latest heartbeat of that process
   * @param watched how long the heartbeat has been unchanged
   * @param timeout how long it must stay unchanged before the record is taken over
   */
  void waitsForOtherProcess(NodeRecord other, Heartbeat heartbeat, Duration watched, Duration timeout) {
    boolean sameProcess = lastSeen != null && lastSeen.incarnation() == heartbeat.incarnation();
    isAlive = sameProcess && (isAlive || !heartbeat.equals(lastSeen));
    if (!heartbeat.equals(lastSeen) || watched.compareTo(lastWatched) < 0) {
      since = member.node.wallClock().instant().minus(watched).truncatedTo(ChronoUnit.MILLIS);
    }
    lastSeen = heartbeat;
    lastWatched = watched;
    String process = describe(other, isAlive ? " lives: " : ": ");
    // Log again only if a different process blocks the join. Ignore the timestamps, which change with every heartbeat.
    String heartbeatText = isAlive
        ? "; its latest heartbeat was seen at " + since + ". Stop it, or give this process another id; "
            + "without another heartbeat"
        : "; no heartbeat seen since " + since + "; without one";
    waits(Kind.OTHER_PROCESS, process,
        process + heartbeatText + ", its record is taken over at " + since.plus(timeout) + " at the earliest");
  }

  /** Records that damaged data blocks the join: another process has a node record but no heartbeat key. */
  void waitsForUnwatchable(NodeRecord other) {
    String process = describe(other, ": ");
    waits(Kind.OTHER_PROCESS, process, process + "; it has no heartbeat, so it is never taken over. Run the doctor");
  }

  private String describe(NodeRecord other, String sign) {
    return "another process of " + member.self + sign + "incarnation " + other.incarnation() + ", "
        + other.state().specName()
        + (other.address().isEmpty() ? "" : ", address " + ControlCharacters.escape(other.address()));
  }

  private void waits(Kind kind, String details, String text) {
    reason = Optional.of(new Complaint(Complaint.Code.JOIN_WAITING, text));
    boolean changed = kind != logged || !details.equals(loggedDetails);
    if (logged == Kind.NOTHING || changed && quiet.isDue()) {
      logged = kind;
      loggedDetails = details;
      quiet.in(member.config.leaseDuration());
      member.log.info("waiting {} for=\"{}\"", member.logId(), text);
    }
  }
}
