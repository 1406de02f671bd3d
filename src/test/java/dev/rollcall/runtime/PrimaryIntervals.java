package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.protocol.PrimaryFence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The intervals in which each process acted as primary, parsed from the processes' output. The times are comparable
 * because the processes share one machine's monotonic clock; the protocol itself never compares them.
 */
final class PrimaryIntervals {
  private static final String MADE = "claims";
  private static final String ENDED = "resigns";

  /** A primary, identified by its process and term. No two primaries may act at the same time. */
  private record Claimant(String node, long incarnation, long term) {}

  private record Claim(Claimant by, long from, long until) {}

  private final List<Claim> claims = new ArrayList<>();

  static String made(PrimaryFence fence, long from, long until) {
    return String.join(" ", MADE, claimant(fence), Long.toString(from), Long.toString(until));
  }

  static String ended(PrimaryFence fence, long now) {
    return String.join(" ", ENDED, claimant(fence), Long.toString(now));
  }

  private static String claimant(PrimaryFence fence) {
    return fence.node() + " " + fence.incarnation() + " " + fence.term();
  }

  /** Parses one process's output in order, ignoring unrelated lines. */
  void addAll(Collection<String> lines) {
    for (String line : lines) {
      String[] word = line.split(" ");
      if (word[0].equals(MADE) && word.length == 6) {
        claims.add(new Claim(claimant(word), Long.parseLong(word[4]), Long.parseLong(word[5])));
      } else if (word[0].equals(ENDED) && word.length == 5) {
        end(claimant(word), Long.parseLong(word[4]));
      }
    }
  }

  private static Claimant claimant(String[] word) {
    return new Claimant(word[1], Long.parseLong(word[2]), Long.parseLong(word[3]));
  }

  private void end(Claimant by, long at) {
    claims.replaceAll(
        claim -> claim.by.equals(by) && claim.until > at ? new Claim(by, claim.from, Math.max(claim.from, at)) : claim);
  }

  int count() {
    return claims.size();
  }

  /** Returns the primary of each reported term, and asserts that no term has two. */
  Map<Long, String> primaries() {
    Map<Long, String> primaries = new TreeMap<>();
    claims.forEach(claim -> {
      String process = claim.by.node + "#" + claim.by.incarnation;
      assertThat(primaries.merge(claim.by.term, process, (old, same) -> old)).as("primary of term %d", claim.by.term)
          .isEqualTo(process);
    });
    return primaries;
  }

  /** Asserts that no two primaries overlap in time, and that terms increase over time. */
  void assertOneAtATime() {
    List<Claim> inOrder = new ArrayList<>(claims);
    inOrder.sort(Comparator.comparingLong(Claim::from));
    Claim latest = null;
    for (Claim claim : inOrder) {
      if (latest != null && !latest.by.equals(claim.by)) {
        assertThat(claim.from).as("%s begins after %s has ended", claim, latest).isGreaterThanOrEqualTo(latest.until);
        assertThat(claim.by.term).as("term of %s after %s", claim, latest).isGreaterThan(latest.by.term);
      }
      latest = latest == null || claim.until >= latest.until || !latest.by.equals(claim.by) ? claim : latest;
    }
  }
}
