package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.cli.Range;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** Options that set the same store latency for all simulated nodes. */
public final class LinkOptions {
  @Option(names = "--round-trip", paramLabel = "TIME", description = "Round trip of all links (default: random).")
  @Range("0s..1m")
  private Duration roundTrip;

  @Option(names = "--read-version", paramLabel = "TIME",
      description = "Extra delay of read versions. If only this or --round-trip is given, the other is 0s.")
  @Range("0s..1m")
  private Duration readVersion;

  public Schedule apply(Schedule schedule) {
    return roundTrip == null && readVersion == null ? schedule : schedule.withLinks(List.of(new Latency(
        roundTrip == null ? Duration.ZERO : roundTrip, readVersion == null ? Duration.ZERO : readVersion)));
  }
}
