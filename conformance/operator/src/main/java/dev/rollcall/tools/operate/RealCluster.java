package dev.rollcall.tools.operate;

import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.SettingsMismatchException;
import dev.rollcall.UnsupportedFormatException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.CommandClock;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.Rollcall;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Which real cluster a command is about, and how it gets at it. */
public final class RealCluster {
  private static final int NAMED = 20;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--cluster", paramLabel = "NAME", required = true, description = "Name of the cluster.")
  private String name;

  @Mixin
  private Location location;

  /** For picocli. */
  RealCluster() {}

  public RealCluster(CommandSpec command, String name, Location location) {
    this.command = command;
    this.name = name;
    this.location = location;
  }

  /** Where the store of a real cluster is. */
  public static final class Location {
    @Option(names = "--cluster-file", paramLabel = "FILE",
        description = "FoundationDB cluster file (default: $FDB_CLUSTER_FILE, or else FoundationDB's default "
            + "location).")
    private Path clusterFile;

    @Option(names = "--directory", paramLabel = "PATH",
        description = "Path of the store in FoundationDB's directory layer, such as apps/rollcall (default: rollcall).")
    private String directory;

    @Option(names = "--prefix", paramLabel = "HEX",
        description = "Key prefix of the store in hexadecimal, instead of a directory.")
    private String prefix;

    /** @param create whether a missing directory is created; otherwise it must be there */
    private FdbOptions options(boolean create) {
      String[] path = path();
      FdbOptions cluster = clusterFile == null ? FdbOptions.DEFAULT : FdbOptions.DEFAULT.withClusterFile(clusterFile);
      return prefix != null ? withPrefix(cluster)
          : create ? cluster.withDirectory(path) : cluster.withExistingDirectory(path);
    }

    private String[] path() {
      if (directory != null && prefix != null) {
        throw new BadInputException("--directory and --prefix both say where the store is; give one");
      }
      String path = directory == null ? "rollcall" : directory;
      String[] names = path.split("/", -1);
      if (List.of(names).contains("")) {
        throw new BadInputException("--directory " + path + ": give names with one '/' between them");
      }
      return names;
    }

    private FdbOptions withPrefix(FdbOptions options) {
      Bytes bytes;
      try {
        bytes = Bytes.of(HexFormat.of().parseHex(prefix));
      } catch (IllegalArgumentException e) {
        throw new BadInputException("--prefix " + prefix + ": give two hexadecimal digits a byte");
      }
      return BadInputException.parsed("--prefix " + prefix, () -> options.withPrefix(bytes));
    }
  }

  public CommandEnvironment environment() {
    return Rollcall.environment(command);
  }

  public CommandClock clock() {
    return environment().clock();
  }

  String name() {
    return name;
  }

  public Keys keys() {
    return BadInputException.parsed("--cluster", () -> new Keys(name));
  }

  NodeId node(String id) {
    return BadInputException.parsed("NODE", () -> NodeId.of(id));
  }

  /**
   * Works on the store, and says what is wrong with it. Nothing is created there before.
   *
   * @param lost what to say, and to advise, where the store cannot be reached any more
   * @throws BadInputException if the store, what it holds, or the name of the cluster cannot be worked with
   */
  public int work(String lost, Function<Store, Integer> work) {
    return work(false, lost, work);
  }

  /** As {@link #work} for a command that may be the first: a directory that is missing is created. */
  int workOrCreate(String lost, Function<Store, Integer> work) {
    return work(true, lost, work);
  }

  private int work(boolean create, String lost, Function<Store, Integer> work) {
    keys(); // Refuses the name of a cluster before a store is opened for it.
    try (Store store = environment().stores().open(location.options(create))) {
      return work.apply(store);
    } catch (StoreUnavailableException e) {
      throw new BadInputException("the store cannot be reached: " + e.getMessage() + lost);
    } catch (DamagedValueException e) {
      throw new BadInputException(e.getMessage() + "; scripts/rollcall doctor lists all that is wrong");
    } catch (UnsupportedFormatException | SettingsMismatchException e) {
      throw new BadInputException(e.getMessage());
    }
  }

  /** Returns what to throw where the cluster has no such node; says which it has. */
  BadInputException unknown(NodeId node, ClusterStatus status) {
    String there = status.nodes().stream().limit(NAMED)
        .map(other -> other.node() + " (" + other.state().specName() + ")").collect(Collectors.joining(", "));
    int more = status.nodes().size() - NAMED;
    return new BadInputException("cluster " + status.cluster() + " has no node " + node
        + "; it has " + (there.isEmpty() ? "no nodes" : there) + (more > 0 ? " and " + more + " more" : ""));
  }

  /** Returns what to throw where the store has no cluster of this name; says which there are. */
  BadInputException unknown(StatusReader reader) {
    List<String> there = reader.clusters(NAMED + 1);
    return new BadInputException("no node has ever joined a cluster " + name + " in this store, which holds "
        + (there.isEmpty() ? "no cluster at all; look at --cluster-file, --directory and --prefix"
            : there.size() > NAMED
                ? String.join(", ", there.subList(0, NAMED)) + " and more"
                : String.join(", ", there) + "; give one of these with --cluster"));
  }
}
