package dev.rollcall.tools.journal;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfLimits;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Store;
import dev.rollcall.text.Durations;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.journal.JournalFiles.BadLineException;
import dev.rollcall.tools.journal.JournalFiles.Contents;
import dev.rollcall.tools.journal.JournalValidator.Result;
import dev.rollcall.tools.operate.JournalSnapshot;
import dev.rollcall.tools.operate.RealCluster;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "validate",
    description = {
        "Checks the journal of a cluster against the specification.",
        "",
        "Decides whether the journal is a behaviour of the TLA+ specification. Give it files from 'journal', or "
            + "--cluster to follow a live cluster from now on. If an event is impossible, the command shows which "
            + "condition of the specification was not met.",
        "",
        "All nodes must have the journal enabled. docs/running-checks.md explains what a result means.",
        "",
        "If old events have expired, write the output of 'journal --snapshot' to a new file. Later, append that of "
            + "'journal --after' with the snapshot's versionstamp. Validation starts at the snapshot, unless the "
            + "files also contain the cluster's very first join.",
        "",
        "The setting votes is read from the node records. For files, the command uses the lowest recorded value. For a "
            + "live cluster, it uses that of the live nodes, or else of the first node to join. If you pass a value "
            + "that is too low, it cannot detect a step that had too few votes.",
        "",
        "The specification has a single value for votes. If the journal records several, because the cluster was "
            + "restarted with another, the command names them, and a rejection ends with exit code 2.",
        "",
        "With --spec FILE.tla, it checks logs of any system against your own specification. Each file is one run, "
            + "with one event per line: {\"action\": \"Write\", \"params\": {\"c\": \"a\"}, \"state\": {\"written\": 2}}. "
            + "The run must keep the configuration's invariants and action properties. See docs/own-system.md.",
        "",
        "In such a log, a key such as \"5\" is an integer if the function has only integer keys. To add the first keys "
            + "to an empty function, use #map. If an input has too many possible values to search, such as the current "
            + "time, supply its value in a preceding event with the action Given. Only the invariants check these "
            + "values.",
        "",
        "Search limits: the command inserts up to five unlogged steps before an event. If the event is still "
            + "impossible, it tries inserting steps among the last 30 events. It goes back up to 300 events for steps "
            + "that the same action has needed before. A valid log that needs a wider search is rejected: log "
            + "more, or define one action for a long sequence of steps.",
        "",
        "An event is ambiguous if it matches in several ways, as when it omits a parameter. The command may have to try "
            + "every combination of these ways. If one search tries a million steps for such events, the command stops "
            + "with exit code 2, and says what the log should add."},
    footer = {
        "", Rollcall.EXIT_CODES,
        "", "Examples:",
        "  scripts/rollcall journal --cluster orders > orders.jsonl",
        "  scripts/rollcall validate orders.jsonl",
        "  scripts/rollcall validate --cluster orders --time 10m",
        "  scripts/rollcall validate --spec Lock.tla --unlogged Expire lock.jsonl"})
public final class ValidateCommand implements Callable<Integer> {
  private static final Duration POLL = Duration.ofMillis(500);

  @Spec
  private CommandSpec command;

  @Parameters(arity = "0..*", paramLabel = "FILE",
      description = "Output of 'journal'. Several files, which may overlap, are read as one journal. With "
          + "--spec FILE.tla, your own logs.")
  private List<Path> files = List.of();

  @Option(names = "--cluster", paramLabel = "NAME", description = "Follow the journal of this live cluster instead.")
  private String cluster;

  @Mixin
  private RealCluster.Location location;

  @Option(names = "--time", paramLabel = "TIME", defaultValue = "24h",
      description = "How long to follow a live cluster (default: ${DEFAULT-VALUE}).")
  @Range("1s..8760h")
  private Duration time;

  @Mixin
  private Options.Votes votes;

  @Option(names = "--spec", paramLabel = "DIR|FILE.tla", defaultValue = Workspace.HOME + "tla",
      description = "Directory of the specification (default: ${DEFAULT-VALUE}), or your own module.")
  private Path specDir;

  @Mixin
  private OwnSpec own;

  @Option(names = "--unlogged", paramLabel = "ACTION", split = ",",
      description = "Actions of your own specification that may happen without a log line.")
  private List<String> unlogged = List.of();

  @Option(names = "--limit", paramLabel = "NAME=N",
      description = "Set an input limit, as for 'replay'. charsPerState limits the length of a line, and is the only "
          + "one that applies to a journal.")
  private Map<String, Integer> limit = Map.of();

  @Override
  public Integer call() throws IOException {
    ItfLimits limits = BadInputException.parsed("--limit", () -> ItfLimits.DEFAULT.with(limit));
    if (cluster == null) {
      Options.refuse(command, "without --cluster", "--cluster-file", "--directory", "--prefix", "--time");
    } else {
      Options.refuse(command, "with --cluster", "--limit");
    }
    Optional<TlcRun> model = own.model(specDir);
    if (model.isPresent()) {
      if (files.isEmpty() || cluster != null) {
        throw new BadInputException("with --spec FILE.tla, give a log FILE and no --cluster");
      }
      Options.refuse(command, "with --spec FILE.tla", "--votes");
      return OwnLogs.validate(model.get(), Set.copyOf(unlogged), files, limits);
    } else if (!unlogged.isEmpty()) {
      throw new BadInputException("--unlogged is for your own specification: add --spec FILE.tla");
    } else if (files.isEmpty() == (cluster == null)) {
      throw new BadInputException("give either a FILE or --cluster NAME");
    }
    return files.isEmpty() ? follow() : read(limits.charsPerState());
  }

  private int read(long maxLine) throws IOException {
    List<Path> copies = new ArrayList<>();
    try {
      List<Path> readable = new ArrayList<>();
      for (Path file : files) {
        readable.add(Files.exists(file) && !Files.isRegularFile(file) ? copy(file, copies) : file);
      }
      return read(readable, maxLine);
    } finally {
      for (Path copy : copies) {
        Files.delete(copy);
      }
    }
  }

  /** Copies a pipe to a temporary file, because validation reads its input twice. */
  private static Path copy(Path pipe, List<Path> copies) throws IOException {
    if (Files.isDirectory(pipe)) {
      throw new BadInputException(pipe + " is a directory: give a file");
    }
    Path copy = Files.createTempFile("journal", ".jsonl");
    copies.add(copy);
    try (InputStream piped = Files.newInputStream(pipe)) {
      Files.copy(piped, copy, StandardCopyOption.REPLACE_EXISTING);
    }
    return copy;
  }

  private int read(List<Path> from, long maxLine) throws IOException {
    try (JournalFiles journal = new JournalFiles(from, maxLine)) {
      Contents contents = JournalFiles.contents(from, maxLine);
      int usedVotes = votes.or(contents.votes());
      Result found;
      try (Progress progress = Workspace.progress("validate", contents.events())) {
        found = JournalValidator.validate(specDir, contents.nodes(), usedVotes, journal.start(),
            Stream.generate(journal::next).limit(contents.events()).peek(event -> progress.done("")).iterator());
      }
      return printResult(found, usedVotes, contents.recorded(), journal.latest());
    } catch (BadLineException | IllegalArgumentException | SpecErrorException e) {
      throw new BadInputException(e.getMessage());
    }
  }

  private int follow() {
    RealCluster followed = new RealCluster(command, cluster, location);
    Keys keys = followed.keys();
    return followed.withStore("; run the command again to follow the cluster from then on", store -> {
      followed.warnIfUnknown(store);
      return follow(store, keys);
    });
  }

  private int follow(Store store, Keys keys) {
    JournalSnapshot start = JournalSnapshot.read(store, keys);
    long end = Rollcall.environment(command).clock().nanos() + time.toNanos();
    LiveJournal journal = new LiveJournal(store, keys, start.after(),
        () -> Rollcall.environment(command).clock().nanos() < end && Rollcall.environment(command).clock().pause(POLL));
    System.err.println("Following " + cluster + " for " + Durations.text(time) + "; Ctrl-C ends it.");
    Rollcall.environment(command).signals().interruptThisThread();
    RecordedVotes recorded = journal.votes();
    recorded.add(start.changes());
    if (recorded.lowest().isEmpty()) { // In a cluster without live nodes, the first join records the setting.
      journal.peek().map(JournalEvent::changes).ifPresent(recorded::add);
    }
    int usedVotes = votes.or(recorded.lowest());
    Result found = BadInputException.parsed(reason -> reason,
        () -> JournalValidator.validate(specDir, Set.of(), usedVotes, start, journal));
    return printResult(found, usedVotes, recorded, journal.latest());
  }

  private static int printResult(Result found, int usedVotes, RecordedVotes recorded, String latest) {
    if (!found.isAccepted()) {
      System.out.print(found.rejection().orElseThrow());
      System.out.println("\n" + latest);
      System.out.println("\nThis is for --votes " + usedVotes + "; the cluster must have run with the same number.");
      Optional<String> inconclusive = recorded.inconclusiveRejection();
      if (inconclusive.isPresent()) {
        throw new BadInputException("no verdict. " + inconclusive.get());
      }
      return Rollcall.VIOLATION;
    } else if (found.accepted() == 0) {
      throw new BadInputException("there are no events; check that the nodes have the journal enabled");
    }
    String filled = OwnLogs.formatCounts(found.unlogged());
    System.out.printf(Locale.ROOT, "VERIFIED  %,d %s a behaviour of the specification with --votes %d%s%n",
        found.accepted(), found.accepted() == 1 ? "event is" : "events are", usedVotes,
        filled.isEmpty() ? "" : ", with these steps that leave no event: " + filled);
    recorded.change().ifPresent(change -> System.err.println("note: " + change + " All events were checked with "
        + "--votes " + usedVotes + ", so a node that was marked as failed with too few votes may go undetected."));
    return Rollcall.VERIFIED;
  }
}
