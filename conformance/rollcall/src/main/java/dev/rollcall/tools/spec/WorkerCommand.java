package dev.rollcall.tools.spec;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.tlc.Distributed;
import dev.rollcall.conformance.tlc.Distributed.ClusterListener;
import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Distributed.WorkerRun;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "worker",
    description = {
        "Runs a worker for 'check --distributed'.",
        "",
        "Fetches the specification from the server and explores states until the check ends. The server prints the "
            + "result.",
        "",
        "Use only a network in which you trust every machine. Connections are plain Java RMI, without "
            + "encryption or authentication: anyone who can reach a port may be able to run code in the process. "
            + "The server also connects to each worker, so set --port behind a firewall. NAT is not supported.",
        "",
        "All machines need a build of the same commit, and may start in any order. Workers can join a running "
            + "check, and the states of a dead worker are reassigned. If the server dies, the check must start "
            + "over."},
    footer = {
        "", Rollcall.EXIT_CODES + " Here 0 means only that the server ended the run.",
        "", "Example:",
        "  scripts/rollcall worker 10.0.0.1"})
public final class WorkerCommand implements Callable<Integer> {
  private static final Pattern ADDRESS = Pattern.compile("(\\[[^]]+]|[^:]+)(?::(\\d{1,5}))?");

  @Parameters(paramLabel = "HOST[:PORT]",
      description = "Address of the server (default port: " + DistributedRun.DEFAULT_PORT + ").")
  private String server;

  @Mixin
  private Options.Threads threads;

  @Option(names = "--host", paramLabel = "ADDRESS",
      description = "Address at which the server reaches this machine (default: the local address of the connection "
          + "to the server).")
  private String host;

  @Option(names = "--port", paramLabel = "PORT", defaultValue = "0",
      description = "Port on which to accept calls from the server, or 0 for any (default: ${DEFAULT-VALUE}).")
  @Range(Range.PORT_OR_ANY)
  private int port;

  @Option(names = "--patience", paramLabel = "TIME", defaultValue = "1m",
      description = "How long to wait for a server that has not started or does not respond (default: "
          + "${DEFAULT-VALUE}).")
  @Range(Range.TIMEOUT)
  private Duration patience;

  @Override
  public Integer call() {
    long states = Distributed.work(run());
    System.out.printf(Locale.ROOT, "done: %s expanded; the server has the result%n", count(states, "state"));
    return Rollcall.VERIFIED;
  }

  private WorkerRun run() {
    Matcher address = ADDRESS.matcher(server);
    if (!address.matches()) {
      throw new BadInputException("not a HOST[:PORT]: " + server);
    }
    int serverPort = address.group(2) == null ? DistributedRun.DEFAULT_PORT : Integer.parseInt(address.group(2));
    return BadInputException.parsed(reason -> reason,
        () -> new WorkerRun(address.group(1).replaceAll("[\\[\\]]", ""), serverPort,
            threads.threads(), Optional.ofNullable(host), port, patience, () -> false, new JoinLog()));
  }

  private static final class JoinLog implements ClusterListener {
    @Override
    public void joined(String worker, int workers) {
      System.err.println("  joined as " + worker);
    }
  }
}
