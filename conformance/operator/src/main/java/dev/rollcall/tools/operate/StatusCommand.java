package dev.rollcall.tools.operate;

import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.RecordedSettings;
import dev.rollcall.tools.cli.Rollcall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "status",
    description = {
        "Shows the nodes, primary, quorum and actors of a cluster.",
        "",
        "Shows each node with its heartbeat and suspicions, the view, the primary, the quorum, the numbers of "
            + "actors placed and due to move, and the leaders of elections. Each poll is one read-only transaction "
            + "that causes no conflicts.",
        "",
        "The store holds heartbeat counters, not timestamps, so the command measures the age of a heartbeat itself. "
            + "It polls until every node has sent a heartbeat, or until --sample has elapsed. 'seen within 0.4 s' "
            + "means that the counter rose at most 0.4 s ago. 'none for 4.0 s' means that it did not rise in the "
            + "4.0 s of sampling. By default, nodes send a heartbeat every 2.5 s, a quarter of the lease.",
        "",
        "A node is 'doomed' if it has enough failure votes, and 'living' if it is Active and not doomed. A vote 'no "
            + "longer counts' once its target sends a heartbeat, or its voter is neither Active nor Joining. An actor "
            + "is 'due' to move if its process is gone or leaving, or has 'released' it after a failure. An election "
            + "is 'lost' if its leader is gone, leaving or doomed."},
    footer = {
        "", StatusCommand.JSON_FIELDS,
        "", "Exit codes: 0 shown; 2 bad usage, no such cluster, or it cannot be read.",
        "", "Examples:",
        "  scripts/rollcall status --cluster orders",
        "  scripts/rollcall status --cluster orders --watch --interval 1s",
        "  scripts/rollcall status --cluster orders --json | jq .primary"})
final class StatusCommand implements Callable<Integer> {
  static final String JSON_FIELDS = """
      Fields of --json (later releases may add more):
        cluster, format, time, sampleSeconds
            The name, the format version, the latest poll's time, and the sample time.
        view.number, view.members
            The current view.
        primary.term
            The term of the latest election; 0 before the first.
        primary.node, primary.incarnation, primary.electedAt
            Absent while there is no primary. The time is from that node's clock.
        electorate.active, electorate.joining, electorate.doomed, electorate.failed
            The nodes in each condition.
        electorate.living, electorate.quorum
            The number of living nodes, and how many form a quorum.
        electorate.votes
            The votes setting: --votes, or else the recorded value.
        nodes[].node, nodes[].state, nodes[].incarnation, nodes[].address,
        nodes[].leaseSeconds, nodes[].tags
            Each node that is not Left. A record of version 1 has no leaseSeconds.
        nodes[].heartbeat.incarnation, nodes[].heartbeat.counter
            The latest heartbeat; a Failed node has none.
        nodes[].heartbeat.stillSeconds, nodes[].heartbeat.beatWithinSeconds
            Its minimum age; and its maximum age, if it changed during the sample.
        suspicions[].target, suspicions[].voter, suspicions[].voterIncarnation,
        suspicions[].counts, suspicions[].seenIncarnation, suspicions[].seenCounter
            Each failure vote, whether it counts, and the heartbeat that it saw.
        actors.placed, actors.due, actors.released
            Numbers of actors: placed includes due, and due includes released.
        actors.canBeMoved
            Whether there is a primary to move them.
        actors.hosts[].node, actors.hosts[].incarnation
            Each process with actors. Released actors are listed under incarnation 1.
        actors.hosts[].placed, actors.hosts[].due, actors.hosts[].released
            Its number of actors, and whether they are due or released.
        actors.takers, actors.failingHosts
            The eligible hosts, except those that accept only one trial actor; and
            the hosts that are excluded because actors fail to start on them.
        elections.led, elections.lost
            How many elections have a recorded leader, and how many are lost.
        elections.leaders[].node, elections.leaders[].incarnation
            Each process that leads elections.
        elections.leaders[].led, elections.leaders[].names, elections.leaders[].lost
            How many, their names if the cluster has at most 20, and whether they
            are lost.""";

  private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

  @Spec
  private CommandSpec command;

  @Mixin
  private RealCluster cluster;

  @Option(names = "--sample", paramLabel = "TIME", defaultValue = "4s",
      description = "Maximum time for which to sample heartbeats, or 0s for a single poll (default: 0.4 of the "
          + "longest recorded lease, and at least ${DEFAULT-VALUE}).")
  @Range("0s..24h")
  private Duration sample;

  @Mixin
  private Options.Votes votes;

  @Option(names = "--json", description = "Print one line of JSON.")
  private boolean json;

  @Option(names = "--watch",
      description = "Refresh until Ctrl-C, which is not an error. On a terminal, the output is redrawn in place.")
  private boolean watch;

  @Option(names = "--interval", paramLabel = "TIME", defaultValue = "2s",
      description = "Refresh interval for --watch (default: ${DEFAULT-VALUE}).")
  @Range("100ms..24h")
  private Duration interval;

  @Override
  public Integer call() {
    if (!watch) {
      Options.refuse(command, "without --watch", "--interval");
    }
    return cluster.withStore("", this::show);
  }

  private int show(Store store) {
    StatusReader reader = votes.reader(store, cluster.keys().cluster());
    Sampler sampler = new Sampler(reader, cluster.clock(), status -> Options.given(command, "--sample") ? sample
        : RecordedSettings.extended(sample, RecordedSettings.longestLease(status)));
    if (watch) {
      cluster.environment().signals().interruptThisThread();
    }
    print(sampler.sample().orElseThrow(() -> cluster.unknown(reader)));
    cluster.diagnosis().storeAnswered();
    while (watch && refresh(sampler)) {
      // Each iteration waits for the interval and prints the status.
    }
    return Rollcall.VERIFIED;
  }

  /** Prints the next status and returns whether to continue. A store outage does not end the watch. */
  private boolean refresh(Sampler sampler) {
    try {
      Optional<ObservedCluster> observed = sampler.pollFor(interval);
      observed.ifPresent(this::print);
      return observed.isPresent();
    } catch (StoreUnavailableException e) {
      System.err.println(cluster.diagnosis().describe(e, ""));
      return cluster.clock().pause(interval);
    }
  }

  private void print(ObservedCluster observed) {
    boolean inPlace = watch && !json && cluster.environment().operator().isInteractive();
    List<String> lines = json ? List.of(StatusReport.json(observed)) : StatusReport.lines(observed);
    Rollcall.print((inPlace ? CLEAR_SCREEN : "") + String.join(System.lineSeparator(), lines)
        + (watch && !json && !inPlace ? System.lineSeparator() : ""));
  }
}
