package dev.rollcall.comparison.result;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the results for this module's README: a table, the measurements in which another product beats
 * Rollcall, and the settings of the run.
 */
public final class MarkdownReport {
  private record Cell(double value, String text) {}

  private record Row(String title, Function<PeerResult, Optional<Cell>> cell) {
    /** Returns whether the first product beats the second in this table row, even after rounding. */
    boolean prefers(PeerResult first, PeerResult second) {
      return cell.apply(first).flatMap(a -> cell.apply(second).filter(b -> a.value < b.value && !a.text.equals(b.text)))
          .isPresent();
    }
  }

  private static final List<Row> ROWS = List.of(
      new Row("Failover after `kill -9`: median", peer -> time(peer.failoverMillis, Statistics::median)),
      new Row("Failover after `kill -9`: maximum", peer -> time(peer.failoverMillis, Statistics::max)),
      new Row("Graceful handover: median", peer -> time(peer.handoverMillis, Statistics::median)),
      new Row("Graceful handover: maximum", peer -> time(peer.handoverMillis, Statistics::max)),
      new Row("Paused leader: trials with two leaders at once",
          peer -> ifPaused(peer, peer.overlaps(), " of " + peer.pauses.size())),
      new Row("Paused leader: stale unfenced writes", peer -> ifPaused(peer, peer.staleUnfenced(), "")),
      new Row("Paused leader: stale fenced writes", peer -> ifPaused(peer, peer.staleFenced(), "")),
      new Row("Idle: store requests per second", peer -> idle(peer, IdleCost::addedRequestsPerSecond, "")),
      new Row("Idle: store commits per second", peer -> idle(peer, IdleCost::addedCommitsPerSecond, "")),
      new Row("Idle: CPU of all candidates, of one core", peer -> idle(peer, IdleCost::cpuPercent, " %")),
      lockRow("Free lock: median time to acquire", locks -> time(locks.freeMillis(), Statistics::median)),
      lockRow("One lock, 4 clients: turns per second", locks -> higherIsBetter(locks.turnsPerSecond(), "")),
      lockRow("One lock, 4 clients: least share of turns", locks -> higherIsBetter(locks.leastSharePercent(), " %")),
      lockRow("One lock, 4 clients: turns with two holders at once",
          locks -> Optional.of(new Cell((double) locks.overlaps(), Long.toString(locks.overlaps())))),
      lockRow("64 threads, own locks: cycles per second", locks -> higherIsBetter(locks.cyclesPerSecond(), "")));

  private MarkdownReport() {}

  /** Formats the results as Markdown, omitting the rows of scenarios that did not run. */
  public static String of(Results results) {
    List<PeerResult> peers = results.peers();
    long roundTrip = results.conditions().roundTripMillis();
    StringBuilder text = new StringBuilder(roundTrip == 0 ? "" : "### Round trip of " + roundTrip + " ms\n\n");
    text.append(line("", peers.stream().map(result -> result.peer.title())));
    text.append(line("---", peers.stream().map(result -> "---")));
    for (Row row : ROWS) {
      List<Optional<Cell>> cells = peers.stream().map(row.cell).toList();
      if (cells.stream().anyMatch(Optional::isPresent)) {
        text.append(line(row.title, cells.stream().map(cell -> cell.map(Cell::text).orElse("not measured"))));
      }
    }
    if (results.failedTrials() > 0) {
      text.append(line("Failed trials, not counted above",
          peers.stream().map(result -> Integer.toString(result.failures.size()))));
    }
    List<String> losses = losses(results);
    text.append(losses.isEmpty() ? "" : "\nWhere Rollcall loses:\n\n- " + String.join("\n- ", losses) + "\n");
    return text.append('\n').append(conditions(results)).toString();
  }

  /** Returns a line for each measurement in which another product beats Rollcall. */
  static List<String> losses(Results results) {
    return ROWS.stream().flatMap(row -> results.peers().stream().filter(own -> own.peer.isRollcall()).flatMap(own -> {
      String winners = results.peers().stream().filter(other -> !other.peer.isRollcall() && row.prefers(other, own))
          .map(other -> other.peer.title()).collect(Collectors.joining(", "));
      return winners.isEmpty() ? Stream.of() : Stream.of(row.title + ". " + own.peer.title() + " trails " + winners);
    })).toList();
  }

  private static String conditions(Results results) {
    Results.Conditions run = results.conditions();
    return String.format(Locale.ROOT, "Rounds: %d. Lease: %d s. Idle window: %d s. Seed: %d.", run.rounds(),
        run.leaseSeconds(), run.idleSeconds(), run.seed()) + "\n"
        + String.format(Locale.ROOT, "Machine: %d cores, Java %d, load average %.1f before the run.", run.cores(),
            run.java(), run.loadBefore())
        + "\nStores: " + results.peers().stream().map(peer -> peer.store).distinct().collect(Collectors.joining(", "))
        + ".\n";
  }

  private static String line(String title, Stream<String> cells) {
    return (title.isEmpty() ? "|" : "| " + title) + cells.collect(Collectors.joining(" | ", " | ", " |\n"));
  }

  private static Row lockRow(String title, Function<LockOutcome, Optional<Cell>> cell) {
    return new Row(title, peer -> Optional.ofNullable(peer.locks).flatMap(cell));
  }

  private static Optional<Cell> higherIsBetter(double value, String unit) {
    return Optional.of(new Cell(-value, String.format(Locale.ROOT, value < 9.95 ? "%.1f%s" : "%,.0f%s", value, unit)));
  }

  private static Optional<Cell> ifPaused(PeerResult peer, long count, String suffix) {
    return peer.pauses.isEmpty() ? Optional.empty() : Optional.of(new Cell((double) count, count + suffix));
  }

  private static Optional<Cell> idle(PeerResult peer, Function<IdleCost, Double> figure, String unit) {
    return Optional.ofNullable(peer.idle).map(figure)
        .map(value -> new Cell(value, String.format(Locale.ROOT, "%.1f%s", value, unit)));
  }

  private static Optional<Cell> time(List<Double> millis, Function<Statistics, Double> figure) {
    return Statistics.of(millis).map(figure).map(value -> new Cell(value, duration(value)));
  }

  /** Formats a duration for the result table: in milliseconds if it is below a second, otherwise in seconds. */
  public static String duration(double millis) {
    return Math.round(millis) < 1000 ? String.format(Locale.ROOT, "%.0f ms", millis)
        : String.format(Locale.ROOT, "%.1f s", millis / 1000);
  }
}
