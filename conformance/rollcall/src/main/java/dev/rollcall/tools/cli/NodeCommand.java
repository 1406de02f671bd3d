package dev.rollcall.tools.cli;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.runtime.probe.ProbeSecret;
import dev.rollcall.runtime.probe.ProbeSettings;
import dev.rollcall.runtime.probe.TcpProbes;
import dev.rollcall.store.Store;
import dev.rollcall.tools.cli.NodeRun.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "node",
    description = {
        "Runs a member of a cluster on FoundationDB until it is asked to leave: to try a cluster, and to rehearse "
            + "what happens when nodes die. Prints one line an event. Creates the store's directory if it is missing.",
        "",
        "SIGTERM or Ctrl-C has it leave, and a second one end at once; others fail it then, after their "
            + "--failure-timeout. All nodes of a cluster must be given the same --votes and "
            + "--max-drift."},
    footer = {"", "Exit codes: 0 it left; 1 it ended without leaving, or another process is this node now; 2 bad "
        + "usage, the store cannot be opened or read, or another live process is this node.",
        "Examples:", "  scripts/rollcall node --cluster orders --id n1 --address localhost:7001",
        "  scripts/rollcall node --cluster orders --id n2 --address localhost:7002 --actors cart-1,cart-2"})
final class NodeCommand implements Callable<Integer> {
  @Mixin
  private RealCluster cluster;

  @Mixin
  private Options.Settings settings;

  @Option(names = "--id", paramLabel = "NODE", required = true,
      description = "Id of this node, unique in the cluster, and the same after a restart.")
  private String id;

  @Mixin
  private ProbeOptions place;

  @Option(names = "--successors", paramLabel = "N",
      description = "The cluster's successors, at least its votes (default: 4, or the votes if they are more).")
  @Range("1..1000")
  private Integer successors;

  @Option(names = "--actors", paramLabel = "NAME", split = ",",
      description = "Actors to run, which do nothing but move: those that have no host yet.")
  private List<String> actors = List.of();

  @Option(names = "--no-actors",
      description = "Take no actors. For a node beside an application that runs none itself.")
  private boolean noActors;

  @Option(names = "--journal", description = "Write down in the store what this node's steps do, and keep it for good.")
  private boolean journal;

  @Option(names = "--leave-timeout", paramLabel = "TIME", defaultValue = "30s",
      description = "How long leaving may take before it ends all the same (default: ${DEFAULT-VALUE}). Two thirds of "
          + "that are for its actors to be moved.")
  @Range("100ms..24h")
  private Duration leaveTimeout;

  @Override
  public Integer call() {
    NodeId node = BadInputException.parsed("--id", () -> NodeId.of(id));
    if (noActors && !actors.isEmpty()) {
      throw new BadInputException("--no-actors and --actors exclude each other");
    }
    List<ActorId> named =
        actors.stream().map(name -> BadInputException.parsed("--actors", () -> ActorId.of(name))).toList();
    MembershipConfig given = settings.config();
    MembershipConfig config = successors == null ? given
        : BadInputException.parsed("--votes, --successors", () -> given.withSuccessors(successors));
    MemberSettings own = BadInputException.parsed("--leave-timeout", () -> MemberSettings.of(config)
        .withDrainTimeout(leaveTimeout.multipliedBy(2).dividedBy(3)));
    return cluster.workOrCreate("; the node runs no more", store -> run(store, node, named, config, own));
  }

  private int run(Store store, NodeId node, List<ActorId> named, MembershipConfig config, MemberSettings own) {
    NodeRun.ShutdownReasons shutdown = new NodeRun.ShutdownReasons();
    EventLines events = new EventLines(node, cluster.clock(), System.out, shutdown);
    ProbeOptions.Place at = place.open(node, cluster.name());
    ClusterMember.Builder builder = ClusterMember.builder(cluster.name(), node, store).address(at.address())
        .config(config).settings(own).probes(at.probes()).listener(events).actorListener(events)
        .hostsActors(!noActors);
    if (journal) {
      builder.journal(Journal.LONGEST);
    }
    try (ClusterMember member = builder.start()) {
      cluster.environment().signals().listen(() -> shutdown.add(Reason.SIGNAL));
      events.tell("started", "cluster", cluster.name(), "address", at.address(), "pid", ProcessHandle.current().pid());
      return new NodeRun(member, store, events, shutdown, leaveTimeout).live(named);
    }
  }

  /** Where a node is, and whether it probes its peers. */
  static final class ProbeOptions {
    private static final Pattern ADDRESS = Pattern.compile("(\\[[^\\]]+\\]|[^:\\s]+):(\\d{1,5})");
    private static final int LAST_PORT = 65_535;

    @Option(names = "--address", paramLabel = "HOST:PORT", required = true,
        description = "Where others find this node; it stands in its record. Nothing listens there, unless it is probes.")
    private String address;

    @Option(names = "--probe-port", paramLabel = "PORT",
        description = "Listen for peers' probes at this port, and probe them. The record then has this port in the place "
            + "of that of --address, since peers learn it there. See docs/guides/probes.md.")
    @Range(Range.PORT)
    private Integer probePort;

    @Option(names = "--probe-secret-file", paramLabel = "FILE",
        description = "File with the secret that signs probes, of at least 16 bytes, the same at all nodes.")
    private Path secretFile;

    /**
     * A node's probes and its address.
     *
     * @param probes to be closed with the member
     */
    record Place(PeerProbes probes, String address) {}

    /** Listens, if that is wanted. */
    Place open(NodeId self, String cluster) {
      Matcher matcher = ADDRESS.matcher(address);
      if (!matcher.matches() || !isPort(Integer.parseInt(matcher.group(2)))) {
        throw new BadInputException("--address " + address + ": give HOST:PORT with a port from 1 to " + LAST_PORT);
      }
      if (probePort == null && secretFile == null) {
        return new Place(PeerProbes.NONE, address);
      }
      if (probePort == null || secretFile == null) {
        throw new BadInputException(
            "--probe-port and --probe-secret-file go together: give both, or none to go without probes");
      }
      String advertised = matcher.group(1) + ":" + probePort;
      try {
        ProbeSettings settings = ProbeSettings.at("0.0.0.0", probePort).withAdvertised(advertised)
            .withSecret(ProbeSecret.of(Files.readAllBytes(secretFile)));
        TcpProbes probes = TcpProbes.open(self, cluster, settings);
        return new Place(probes, probes.address());
      } catch (IllegalArgumentException e) {
        throw new BadInputException("--probe-port, --probe-secret-file: " + e.getMessage());
      } catch (IOException e) {
        throw new BadInputException("probes cannot be used: " + e);
      }
    }

    private static boolean isPort(int number) {
      return number >= 1 && number <= LAST_PORT;
    }
  }
}
