package dev.rollcall.comparison.result;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results as docs/reference/comparison.md shows them: a table, and the conditions of the run. */
public final class MarkdownReport {
  private record Row(String title, Function<PeerResult, Optional<String>> cell) {}

  private static final List<Row> ROWS = List.of(
      new Row("Failover after `kill -9`: median", peer -> time(peer.failoverMillis, Statistics::median)),
      new Row("Failover after `kill -9`: maximum", peer -> time(peer.failoverMillis, Statistics::max)),
      new Row("Graceful handover: median", peer -> time(peer.handoverMillis, Statistics::median)),
      new Row("Graceful handover: maximum", peer -> time(peer.handoverMillis, Statistics::max)),
      new Row("Paused leader: trials with two leaders at once",
          peer -> ifPaused(peer, peer.overlaps() + " of " + peer.pauses.size())),
      new Row("Paused leader: stale unfenced writes", peer -> ifPaused(peer, Long.toString(peer.staleUnfenced()))),
      new Row("Paused leader: stale fenced writes", peer -> ifPaused(peer, Long.toString(peer.staleFenced()))),
      new Row("Idle: store requests per second",
          peer -> Optional.ofNullable(peer.idle)
              .map(idle -> String.format(Locale.ROOT, "%.1f", idle.addedRequestsPerSecond()))),
      new Row("Idle: CPU of all candidates, of one core",
          peer -> Optional.ofNullable(peer.idle)
              .map(idle -> String.format(Locale.ROOT, "%.1f %%", idle.cpuPercent()))));

  private MarkdownReport() {}

  /** Returns the text. It has no row for a scenario that was not run. */
  public static String of(Results results) {
    List<PeerResult> peers = results.peers();
    StringBuilder text = new StringBuilder();
    text.append(line("", peers.stream().map(result -> result.peer.title())));
    text.append(line("---", peers.stream().map(result -> "---")));
    for (Row row : ROWS) {
      List<Optional<String>> cells = peers.stream().map(row.cell).toList();
      if (cells.stream().anyMatch(Optional::isPresent)) {
        text.append(line(row.title, cells.stream().map(cell -> cell.orElse("not measured"))));
      }
    }
    if (results.failedTrials() > 0) {
      text.append(line("Failed trials, not counted above",
          peers.stream().map(result -> Integer.toString(result.failures.size()))));
    }
    return text.append('\n').append(conditions(results)).toString();
  }

  private static String conditions(Results results) {
    Results.Conditions run = results.conditions();
    return String.format(Locale.ROOT, "Rounds: %d. Lease: %d s. Idle window: %d s. Seed: %d.", run.rounds(),
        run.leaseSeconds(),
        run.idleSeconds(), run.seed()) + "\n"
        + String.format(Locale.ROOT, "Machine: %d cores, Java %d, load average %.1f before the run.", run.cores(),
            run.java(),
            run.loadBefore())
        + "\nStores: " + results.peers().stream().map(peer -> peer.store).distinct().collect(Collectors.joining(", "))
        + ".\n";
  }

  private static String line(String title, Stream<String> cells) {
    return (title.isEmpty() ? "|" : "| " + title) + cells.collect(Collectors.joining(" | ", " | ", " |\n"));
  }

  private static Optional<String> ifPaused(PeerResult peer, String cell) {
    return peer.pauses.isEmpty() ? Optional.empty() : Optional.of(cell);
  }

  private static Optional<String> time(List<Double> millis, Function<Statistics, Double> figure) {
    return Statistics.of(millis).map(figure).map(MarkdownReport::duration);
  }

  /** Formats milliseconds as in the table. */
  public static String duration(double millis) {
    return Math.round(millis) < 1000 ? String.format(Locale.ROOT, "%.0f ms", millis)
        : String.format(Locale.ROOT, "%.1f s", millis / 1000);
  }
}
