package dev.rollcall.tools.cli;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rollcall.MembershipConfig;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.MemberActions;
import dev.rollcall.tools.simulate.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options that several commands have. Each class is a mixin. */
final class Options {
  private Options() {}

  /** With the same seed, a random run can be repeated. */
  static final class Seed {
    @Option(names = "--seed", paramLabel = "N", defaultValue = "1",
        description = "Random seed (default: ${DEFAULT-VALUE}). The same seed gives the same run.")
    @Range(Range.SEED)
    long seed;
  }

  static final class Threads {
    @Option(names = "--threads", paramLabel = "N",
        description = "Number of parallel jobs (default: one per processor).")
    @Range(Range.THREADS)
    private Integer threads;

    int threads() {
      return threads == null ? Runtime.getRuntime().availableProcessors() : threads;
    }
  }

  /** How many suspicions a cluster wants before a node is failed. */
  static final class Votes {
    @Option(names = "--votes", paramLabel = "N", defaultValue = "1",
        description = "The cluster's votes setting (default: ${DEFAULT-VALUE}, or the value that the nodes of a "
            + "live cluster have recorded).")
    @Range(Range.VOTES)
    int votes;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Reads the status of a real cluster. */
    StatusReader reader(Store store, String cluster) {
      return command.commandLine().getParseResult().hasMatchedOption("--votes")
          ? new StatusReader(store, cluster, votes) : new StatusReader(store, cluster);
    }
  }

  /** How long the members of a cluster hold a lease, and how soon they call a silent one dead. */
  static final class Lease {
    @Option(names = "--lease", paramLabel = "TIME", defaultValue = "10s",
        description = "The cluster's leaseDuration (default: ${DEFAULT-VALUE}).")
    @Range(Range.LEASE)
    Duration lease;

    @Option(names = "--failure-timeout", paramLabel = "TIME", defaultValue = "15s",
        description = "The cluster's failureTimeout, longer than a lease (default: ${DEFAULT-VALUE}).")
    @Range(Range.FAILURE_TIMEOUT)
    Duration failureTimeout;
  }

  static final class Links {
    @Option(names = "--round-trip", paramLabel = "TIME", description = "Round trip of all links (default: random).")
    @Range("0s..1m")
    private Duration roundTrip;

    @Option(names = "--read-version", paramLabel = "TIME",
        description = "Extra delay of read versions. If only this or --round-trip is given, the other is 0s.")
    @Range("0s..1m")
    private Duration readVersion;

    Schedule apply(Schedule schedule) {
      return roundTrip == null && readVersion == null ? schedule : schedule.withLinks(List.of(new Latency(
          roundTrip == null ? Duration.ZERO : roundTrip, readVersion == null ? Duration.ZERO : readVersion)));
    }
  }

  static final class Settings {
    @Mixin
    private Lease times;

    @Option(names = "--max-drift", paramLabel = "FRACTION", defaultValue = "0.01",
        description = "The cluster's maxDrift (default: ${DEFAULT-VALUE}).")
    @Range("0..0.99")
    private double maxDrift;

    @Mixin
    Votes votes;

    MembershipConfig config() {
      return BadInputException.parsed("--lease, --failure-timeout, --max-drift",
          () -> MembershipConfig.builder().leaseDuration(times.lease).failureTimeout(times.failureTimeout)
              .maxDrift(maxDrift).votes(votes.votes).build());
    }
  }

  /** Where a command writes its results for machines. */
  static final class Results {
    private static final String OPTION = "--out";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private Path outDir;

    /** Refuses what is no directory before any work begins. */
    @Option(names = OPTION, paramLabel = "DIR", defaultValue = "${sys:rollcall.results:-./target/rollcall}",
        description = "Where results are written (default: ${DEFAULT-VALUE}).")
    void setDirectory(Path directory) {
      Path there = Stream.iterate(directory.toAbsolutePath().normalize(), Path::getParent).filter(Files::exists)
          .findFirst().orElseThrow();
      if (!Files.isDirectory(there) || !Files.isWritable(there)) {
        throw new ParameterException(command.commandLine(), OPTION + " " + directory + ": " + there
            + " is not a writable directory");
      }
      outDir = directory;
    }

    boolean isGiven() {
      return command.commandLine().getParseResult().hasMatchedOption(OPTION);
    }

    Path directory() {
      return outDir.normalize();
    }

    /** Writes results as JSON, and says where. */
    void write(String name, Object results) throws IOException {
      Path file = Files.createDirectories(directory()).resolve(name);
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build().writeValue(file.toFile(), results);
      System.out.println("Details: " + file);
    }
  }

  /** A guard that production does without, to show what it is for. */
  static final class Guard {
    @Option(names = "--without", paramLabel = "ACTION.GUARD",
        description = "Remove this guard from the implementation, to see what it prevents. scripts/rollcall demo "
            + "--list prints the guards.")
    String without;

    static List<String> guards() {
      return List.copyOf(MemberActions.mutants().keySet());
    }

    /** Returns the option as given; empty if it was not. */
    String repeated() {
      return without == null ? "" : " --without " + without;
    }

    /** @throws BadInputException if there is no such guard */
    MemberActions actions() {
      if (without == null) {
        return MemberActions.STANDARD;
      }
      MemberActions actions = MemberActions.mutants().get(without);
      if (actions == null) {
        throw ListOption.unknown("guard for --without", without, guards(), "demo");
      }
      return actions;
    }
  }
}
