package dev.rollcall.tools.cli;

import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.tools.operate.ObservedCluster;
import dev.rollcall.tools.operate.Sampler;
import dev.rollcall.tools.operate.StatusReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "status",
    description = {
        "Shows a cluster: its nodes and their heartbeats, who suspects whom, the view, the primary and the quorum, how "
            + "many actors are placed where and due to move, and who leads elections.",
        "",
        "All is read in one transaction that disturbs nobody, and nothing is written.",
        "The store holds counters of heartbeats, and no times. So the age of a heartbeat is what this command has seen "
            + "itself: it looks again and again until every node has beaten, or the time of --sample is over. "
            + "'seen within 0.4 s' says that the counter rose, so long ago at most; 'none for 4.0 s' that it did not, "
            + "for as long as it was watched. By default nodes beat every 2.5 s, a quarter of a lease."},
    footer = {"", "Exit codes: 0 shown, 2 bad usage, no such cluster, or it cannot be read.",
        "Fields of --json: docs/operating/inspecting.md.",
        "Examples:", "  scripts/rollcall status --cluster orders",
        "  scripts/rollcall status --cluster orders --watch --interval 1s",
        "  scripts/rollcall status --cluster orders --json | jq .primary"})
final class StatusCommand implements Callable<Integer> {
  private static final String CLEARED = "\u001b[H\u001b[2J";

  @Mixin
  private RealCluster cluster;

  @Option(names = "--sample", paramLabel = "TIME", defaultValue = "4s",
      description = "How long to watch heartbeats at most before they are shown; 0s for a single poll "
          + "(default: ${DEFAULT-VALUE}).")
  @Range("0s..24h")
  private Duration sample;

  @Mixin
  private Options.Votes votes;

  @Option(names = "--json", description = "Print one JSON object in a line instead.")
  private boolean json;

  @Option(names = "--watch",
      description = "Show it again and again, on a terminal in place, until Ctrl-C, which is no error.")
  private boolean watch;

  @Option(names = "--interval", paramLabel = "TIME", defaultValue = "2s",
      description = "How often, with --watch (default: ${DEFAULT-VALUE}).")
  @Range("100ms..24h")
  private Duration interval;

  @Override
  public Integer call() {
    return cluster.work("; it is the one of --cluster-file", this::show);
  }

  private int show(Store store) {
    StatusReader reader = votes.reader(store, cluster.keys().cluster());
    Sampler sampler = new Sampler(reader, cluster.clock(), sample);
    if (watch) {
      cluster.environment().signals().interruptThisThread();
    }
    print(sampler.sample().orElseThrow(() -> cluster.unknown(reader)));
    while (watch && again(sampler)) {
      // Each turn waits for the interval and prints.
    }
    return Rollcall.VERIFIED;
  }

  /** A person who watches wants to see the store come back. */
  private boolean again(Sampler sampler) {
    try {
      Optional<ObservedCluster> observed = sampler.lookFor(interval);
      observed.ifPresent(this::print);
      return observed.isPresent();
    } catch (StoreUnavailableException e) {
      System.err.println("the store cannot be reached: " + e.getMessage());
      return cluster.clock().pause(interval);
    }
  }

  private void print(ObservedCluster observed) {
    boolean inPlace = watch && !json && cluster.environment().operator().isThere();
    List<String> lines = json ? List.of(StatusReport.json(observed)) : StatusReport.lines(observed);
    Rollcall.print((inPlace ? CLEARED : "") + String.join(System.lineSeparator(), lines)
        + (watch && !json && !inPlace ? System.lineSeparator() : ""));
  }
}
