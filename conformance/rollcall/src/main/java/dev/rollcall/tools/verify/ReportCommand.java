package dev.rollcall.tools.verify;

import dev.rollcall.conformance.report.ReportPage.Guarantee;
import dev.rollcall.conformance.report.ReportPage.Style;
import dev.rollcall.conformance.report.ReportPage.Track;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfLimits;
import dev.rollcall.conformance.trace.ItfOptions;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.RunPage;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.harness.ModelConstants;
import dev.rollcall.tools.journal.JournalFiles;
import dev.rollcall.tools.journal.JournalFiles.BadLineException;
import dev.rollcall.tools.journal.JournalTrace;
import dev.rollcall.tools.journal.JournalValidator;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "report",
    description = {
        "Writes an HTML report of the last run, or of traces.",
        "",
        "Without files, it writes report.html again, next to the verdict of the last verification.",
        "",
        "With files, it writes a page that steps through them. It accepts traces (*" + ItfWriter.SUFFIX + "), "
            + "simulator schedules (*.json), which it runs, and journals (*.jsonl), which it validates.",
        "",
        "For traces of your own specification, add --spec FILE.tla. With --exec, it first replays the traces on that "
            + "program. If one diverges, the page shows the program's state next to the specification's.",
        "",
        GivenTraces.HELP},
    footer = {
        "", Rollcall.EXIT_CODES + " Without --exec, 0 means only that the page was written. "
            + ExecOptions.EXIT_CODES,
        "", "Examples:",
        "  scripts/rollcall report",
        "  scripts/rollcall report conformance/traces/ZombieReturns.itf.json",
        "  scripts/rollcall report schedule-4.json --without SendHeartbeat.alive",
        "  scripts/rollcall report --spec Lock.tla --exec ./lock late-write.itf.json"})
final class ReportCommand implements Callable<Integer> {
  /** The properties that the HTML report shows first, most important first. */
  static final List<Guarantee> GUARANTEES = List.of(
      new Guarantee("NoSplitBrain", "At most one process at a time is primary under a valid lease."),
      new Guarantee("MembershipConsistency", "Two processes with the same view number see the same members."),
      new Guarantee("JoinAtomicity", "Membership, the first view and the right to act begin atomically."),
      new Guarantee("LeaveDetection", "The latest view contains exactly the current members."),
      new Guarantee("SingleActivation", "At most one process at a time runs an actor under a valid lease."));

  /** Display settings for the ClusterMembership and ActorMigration variables in the HTML trace viewer. */
  private static final List<Track> TRACKS = List.of(
      new Track("time", "time", Style.plain),
      new Track("viewNumber", "view", Style.plain),
      new Track("primary", "primary", Style.strong),
      new Track("host", "actors at", Style.plain),
      new Track("registry", "record", Style.plain, "Left"),
      new Track("heartbeatReceived", "lease", Style.plain),
      new Track("believesPrimary", "claims primary", Style.strong),
      new Track("viewNum", "knows view", Style.plain),
      new Track("hosted", "runs", Style.plain),
      new Track("suspicions", "suspected by", Style.plain),
      new Track("cut", "cut from store", Style.fault),
      new Track("partitioned", "no link", Style.fault));

  @Parameters(arity = "0..*", paramLabel = "FILE", description = "Files to show (default: the last run).")
  private List<Path> files = List.of();

  @Mixin
  private GuardOption guard;

  @Mixin
  private Options.Votes votes;

  @Mixin
  private Workspace workspace;

  @Mixin
  private OwnSpec own;

  @Mixin
  private ExecOptions exec;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (exec.isGiven()) {
      Options.refuse(command, "with --exec", "--without");
    }
    exec.refuseUnusedInReplay();
    refuseUnusedOptions();
    boolean isOwn = own.model(workspace.spec()).isPresent();
    if (isOwn || exec.isGiven()) {
      return showTraces();
    }
    if (files.isEmpty() && !Files.isRegularFile(workspace.outDir().resolve("verdict.json"))) {
      throw new BadInputException("there is no verdict in " + workspace.outDir() + "; run scripts/verify first");
    }
    if (files.isEmpty()) {
      write(workspace, own, true);
    } else {
      System.out.println("Report: " + play());
    }
    return Rollcall.VERIFIED;
  }

  private void refuseUnusedOptions() throws IOException {
    List<Path> others = new ArrayList<>();
    for (Path file : files) {
      if (!Files.isDirectory(file) && !GivenTraces.isTrace(file)) {
        others.add(file);
      }
    }
    if (others.stream().noneMatch(ReportCommand::isSchedule)) {
      Options.refuse(command, "without a schedule", "--without");
    }
    if (others.stream().allMatch(ReportCommand::isSchedule)) {
      Options.refuse(command, "without a journal", "--votes");
    }
    if (!files.isEmpty()) {
      Options.refuse(command, "with FILE", "--traces");
    }
  }

  /** Tells a schedule from a journal, for a file that is not a trace. */
  private static boolean isSchedule(Path file) {
    return file.toString().endsWith(".json");
  }

  private int showTraces() throws IOException, InterruptedException {
    List<TraceSource> traces = given().sources(traceFiles());
    if (exec.isGiven()) {
      given().requireCurrent(traces);
    }
    RunPage page = newPage(workspace, own);
    Optional<Path> divergence =
        exec.isGiven() ? new ProgramCheck(exec, workspace, own).replay(traces, "", () -> {}) : Optional.empty();
    for (TraceSource trace : divergence.map(TraceSource::file).map(List::of).orElse(traces)) {
      page.add(title(Path.of(trace.name())), GivenTraces.read(trace), "Traces");
    }
    if (!page.brokenGuard().isEmpty()) {
      System.out.println("Broken guard: " + page.brokenGuard());
    }
    System.out.println("Report: " + page.write(workspace.outDir().resolve("traces.html")));
    return Rollcall.exitCode(divergence.isEmpty());
  }

  private List<Path> traceFiles() throws IOException {
    String advice = "with --exec or --spec FILE.tla, give traces (*" + ItfWriter.SUFFIX + ", or from -dumpTrace json)";
    List<Path> traces = Workspace.traces(files);
    if (traces.isEmpty()) {
      throw new BadInputException(advice);
    }
    for (Path file : traces) {
      if (!GivenTraces.isTrace(file)) {
        throw new BadInputException(file + " is not a trace: " + advice);
      }
    }
    return traces;
  }

  private GivenTraces given() {
    return new GivenTraces(workspace, own, ItfOptions.DEFAULT, ItfLimits.DEFAULT);
  }

  private static String title(Path file) {
    return file.toFile().getName().replaceAll("(\\.itf)?\\.jsonl?$", "");
  }

  /** Creates an empty HTML report for the module or directory given with --spec. */
  static RunPage newPage(Workspace workspace, OwnSpec own) throws IOException {
    Optional<TlcRun> model = own.model(workspace.spec());
    return model.isPresent() ? new RunPage(model.get()) : newPage(workspace);
  }

  static RunPage newPage(Workspace workspace) throws IOException {
    return new RunPage(workspace.specDir(), TRACKS, ModelConstants::describeSharedIds);
  }

  /** Writes the HTML report of the run in the output directory, and prints its path. */
  static void write(Workspace workspace, OwnSpec own, boolean namesGuard) throws IOException {
    RunPage page = newPage(workspace, own);
    page.addRun(workspace.tracesDir(), workspace.outDir());
    if (!OwnSpec.isModule(workspace.spec())) {
      page.addGuarantees(GUARANTEES);
      page.addCode(Production.actions(Protocol.standard()).map(ReportCommand::code).toList());
    }
    Path written = page.write(page(workspace));
    if (namesGuard && !page.brokenGuard().isEmpty()) {
      System.out.println("Broken guard: " + page.brokenGuard());
    }
    System.out.println("Report: " + written);
  }

  private static RunPage.ActionCode code(GuardedAction<?> action) {
    Map<String, String> refusals = new LinkedHashMap<>();
    action.guards().forEach(guard -> refusals.put(guard.name(), guard.refusal().name()));
    return new RunPage.ActionCode(action.name(), action.getClass().getName(), refusals);
  }

  static Path page(Workspace workspace) {
    return workspace.outDir().resolve("report.html");
  }

  private Path play() throws IOException {
    RunPage page = newPage(workspace);
    for (Path file : files) {
      Trace trace = GivenTraces.isTrace(file) ? GivenTraces.read(given().source(file))
          : isSchedule(file) ? simulated(file) : journal(file);
      page.add(title(file), trace, "Traces");
    }
    return page.write(workspace.outDir().resolve("traces.html"));
  }

  private Trace simulated(Path file) throws IOException {
    return ServiceLoader.load(ScheduleTracer.class).findFirst()
        .orElseThrow(() -> new BadInputException(file + " needs the simulator: add rollcall-lab to the class path"))
        .trace(file, guard);
  }

  private Trace journal(Path file) throws IOException {
    List<Path> from = List.of(file);
    long max = Long.MAX_VALUE; // This command has no option to raise a limit.
    try (JournalFiles validated = new JournalFiles(from, max); JournalFiles shown = new JournalFiles(from, max)) {
      JournalFiles.Contents contents = JournalFiles.contents(from, max);
      int usedVotes = votes.or(contents.votes());
      Trace trace = JournalTrace.of(shown.start(), shown, JournalValidator.validate(
          workspace.specDir(), contents.nodes(), usedVotes, validated.start(), validated));
      return new Trace(trace.header().withNote("command",
          Rollcall.COMMAND + " validate " + file + " --votes " + usedVotes), trace.states());
    } catch (BadLineException | IllegalArgumentException | SpecErrorException e) {
      throw new BadInputException(e.getMessage());
    }
  }
}
