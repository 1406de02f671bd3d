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
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.CommandClock;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.cli.StoreDiagnosis;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A mixin with the options that identify a live cluster. Opens the store and translates its errors. */
public final class RealCluster {
  private static final int MAX_LISTED = 20;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--cluster", paramLabel = "NAME", required = true, description = "Name of the cluster.")
  private String name;

  @Mixin
  private Location location;

  private StoreDiagnosis diagnosis = StoreDiagnosis.NONE;

  /** Used by picocli, which injects the fields. */
  RealCluster() {}

  public RealCluster(CommandSpec command, String name, Location location) {
    this.command = command;
    this.name = name;
    this.location = location;
  }

  /** The options that locate the store in FoundationDB. */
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

    /** @param create whether to create the directory if it does not exist */
    private FdbOptions options(boolean create) {
      String[] path = path();
      FdbOptions cluster = clusterFile == null ? FdbOptions.DEFAULT : FdbOptions.DEFAULT.withClusterFile(clusterFile);
      return prefix != null ? withPrefix(cluster)
          : create ? cluster.withDirectory(path) : cluster.withExistingDirectory(path);
    }

    private String[] path() {
      if (directory != null && prefix != null) {
        throw new BadInputException("--directory and --prefix are mutually exclusive; give one");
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
        throw new BadInputException("--prefix " + prefix + ": give two hexadecimal digits per byte");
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

  /** Returns the diagnosis of the open store, for a command that continues during an outage. */
  StoreDiagnosis diagnosis() {
    return diagnosis;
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
   * Opens the store without creating its directory, runs the body, and returns its exit code.
   *
   * @param outageAdvice advice to append to the error message if the store is unavailable
   * @throws BadInputException if the cluster name is invalid, or the store is unavailable, damaged or incompatible
   */
  public int withStore(String outageAdvice, Function<Store, Integer> body) {
    return withStore(false, outageAdvice, body);
  }

  /** Like {@link #withStore}, but creates the store's directory if it does not exist. */
  int withStoreOrCreate(String outageAdvice, Function<Store, Integer> body) {
    return withStore(true, outageAdvice, body);
  }

  private int withStore(boolean create, String outageAdvice, Function<Store, Integer> body) {
    keys(); // Validates the cluster name before opening the store.
    FdbOptions options = location.options(create);
    try (StoreDiagnosis opened = environment().stores().diagnosis(options)) {
      diagnosis = opened;
      return opened.explaining(outageAdvice, () -> run(options, body));
    }
  }

  private int run(FdbOptions options, Function<Store, Integer> body) {
    try (Store store = environment().stores().open(options)) {
      if (location.prefix == null) {
        diagnosis.storeAnswered(); // Opening a directory reads the database.
      }
      return body.apply(store);
    } catch (DamagedValueException e) {
      throw new BadInputException(e.getMessage() + "; scripts/rollcall doctor lists all defects");
    } catch (UnsupportedFormatException | SettingsMismatchException e) {
      throw new BadInputException(e.getMessage());
    }
  }

  /** Warns if the store has no key of this cluster. For commands that treat this as valid. */
  public void warnIfUnknown(Store store) {
    try (Transaction transaction = store.begin()) {
      if (transaction.snapshot().getRange(keys().all(), 1, false).isEmpty()) {
        System.err.println("warning: no node has ever joined a cluster " + name + " in this store; check --cluster, "
            + "--cluster-file, --directory and --prefix");
      }
    }
  }

  /** Returns the error for an unknown node, which lists the existing nodes. */
  BadInputException unknown(NodeId node, ClusterStatus status) {
    String existing = status.nodes().stream().limit(MAX_LISTED)
        .map(other -> other.node() + " (" + other.state().specName() + ")").collect(Collectors.joining(", "));
    int more = status.nodes().size() - MAX_LISTED;
    return new BadInputException("cluster " + status.cluster() + " has no node " + node
        + "; it has " + (existing.isEmpty() ? "no nodes" : existing) + (more > 0 ? " and " + more + " more" : ""));
  }

  /** Returns the error for an unknown cluster, which lists the existing clusters. */
  BadInputException unknown(StatusReader reader) {
    List<String> existing = reader.clusters(MAX_LISTED + 1);
    return new BadInputException("no node has ever joined a cluster " + name + " in this store, which holds "
        + (existing.isEmpty() ? "no cluster at all; look at --cluster-file, --directory and --prefix"
            : existing.size() > MAX_LISTED
                ? String.join(", ", existing.subList(0, MAX_LISTED)) + " and more"
                : String.join(", ", existing) + "; give one of these with --cluster"));
  }
}
