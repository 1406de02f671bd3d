package dev.rollcall.conformance;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.DivergenceReport;
import dev.rollcall.conformance.replay.OtherResultException;
import dev.rollcall.conformance.replay.PrefixShrinker;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.OutputFiles;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Builds the failure messages of one test method. For each failure, it saves the trace, and adds the command that
 * reproduces only that failure. Immutable.
 */
final class TestFailures {
  /** The system property that selects the test of one trace. */
  static final String ONLY_TRACE = "rollcall.trace";
  /** The system property that names a saved trace, which is replayed before TLC starts. */
  private static final String REPLAY = "rollcall.replay";
  /** The key of the header note in a saved trace that names the check which saved it. */
  private static final String SAVED_BY = "saved-by";
  private static final Path DIRECTORY = Path.of("target", "rollcall", "failures");
  private static final Set<Check> REPLAYABLE = Set.of(Check.TRANSITION, Check.REFUSAL, Check.LIVE_WALK);
  private static final int SHRINKING_REPLAYS = 200;
  private static final int HASH_DIGITS = 8;

  private final TestCommand command = TestCommand.ofCaller();
  private final SystemUnderTest.Factory factory;
  private final String check;
  private final Function<String, Optional<TlcRun>> models;

  /**
   * Must be called within the test method.
   *
   * @param check distinguishes the checks of one test run, so that a saved trace is not replayed on another class
   * @param models finds the model that a trace names, in which TLC evaluates the guards
   */
  TestFailures(SystemUnderTest.Factory factory, String check, Function<String, Optional<TlcRun>> models) {
    this.factory = factory;
    this.check = check;
    this.models = models;
  }

  /**
   * Replays the trace file given in {@code rollcall.replay}, and returns its divergence, if any. Ignores a file that
   * another check saved.
   */
  Optional<SharedCheck.Failed> replaySaved() {
    String file = System.getProperty(REPLAY);
    if (file == null) {
      return Optional.empty();
    }
    Trace trace;
    try {
      trace = ItfReader.readAll(Path.of(file));
    } catch (IOException e) {
      throw new AssertionError("-D" + REPLAY + "=" + file + " cannot be read. Run without it to save the trace", e);
    }
    if (!check.equals(trace.header().notes().get(SAVED_BY))) {
      System.out.println(file + " was not saved by " + check + ", so it is not replayed");
      return Optional.empty();
    }
    Optional<Diverged> diverged = replay(trace);
    if (diverged.isEmpty()) {
      System.out.println(file + " no longer diverges; the whole model is checked now");
      return Optional.empty();
    }
    int step = diverged.get().step();
    var failure = new PrefixShrinker.Failure(trace.prefix(step), diverged.get());
    String text = cause(failure) + new DivergenceReport(file, step, failure, command.with(REPLAY, file)).text();
    return Optional.of(new SharedCheck.Failed(diverged, new AssertionError(file + " still diverges\n\n" + text)));
  }

  /** Describes a divergence that exploration found. */
  String ofExploration(Divergence divergence) {
    DivergenceReport report = divergence.report("found by exploration", "");
    Path file = fileFor(divergence.trace().header().model(), report.text());
    String again = REPLAYABLE.contains(divergence.check()) ? replaying(report, file) : command.alone();
    return "Its trace is " + save(report, file, again, this::full);
  }

  /** Describes a behaviour of the model that violates a property, or ends in an error. */
  String ofModel(Trace trace) {
    String text = Counterexamples.text(trace);
    Path file = fileFor(trace.header().model(), text);
    return text + "\nThis trace is " + save(file, to -> ItfWriter.write(trace, to, ItfWriter.Layout.READABLE))
        + "\nTo see it again:\n\n  " + command.alone();
  }

  /** Returns the error for one trace of a replay that several tests share. */
  AssertionError ofSharedReplay(String name, TraceSource source, Replayer replayer, Diverged diverged)
      throws IOException {
    DivergenceReport report = shortened(source, replayer, diverged);
    Path file = fileFor(name, report.text());
    return new AssertionError(name + " diverges; " + save(report, file, replaying(report, file), this::brief));
  }

  /**
   * Returns the error of a test that replays one trace. Its first line names the trace, because build tools identify a
   * generated test only by its number.
   *
   * @param similar an earlier test that failed in the same way. One bug fails many traces, and is explained once.
   */
  AssertionError ofTraceTest(String test, TraceSource source, Replayer replayer, Diverged diverged,
      Optional<String> similar) throws IOException {
    DivergenceReport report = shortened(source, replayer, diverged);
    String name = (check + " " + test).strip();
    String again = command.with(ONLY_TRACE, test);
    Function<DivergenceReport, String> text = System.getProperty(ONLY_TRACE) == null ? this::brief : this::full;
    if (similar.isPresent()) {
      text = _ -> headline(report) + "\nAs in " + similar.get() + ". For the steps: " + again;
    }
    return new AssertionError(name + " diverges; " + save(report, fileFor(name, report.text()), again, text));
  }

  /** Returns a report's first paragraph, followed by its note, which may be needed to understand the failure. */
  private static String headline(DivergenceReport report) {
    String text = report.text();
    return (text.substring(0, text.indexOf("\n\n") + 1) + report.failure().diverged().details().note()).strip();
  }

  private String full(DivergenceReport report) {
    return cause(report.failure()) + report.text();
  }

  private String brief(DivergenceReport report) {
    return cause(report.failure()) + report.brief();
  }

  /** Returns a paragraph with the broken guards and the Java class, or an empty string. */
  private String cause(PrefixShrinker.Failure failure) {
    String text =
        DivergenceCause.of(failure, models.apply(failure.trace().header().model())).text(factory::javaClassOf);
    return text.isEmpty() ? "" : text + "\n";
  }

  private static DivergenceReport shortened(TraceSource source, Replayer replayer, Diverged diverged)
      throws IOException {
    try (TraceStream stream = source.open()) {
      PrefixShrinker.Failure failure =
          new PrefixShrinker(replayer, SHRINKING_REPLAYS).shrink(Trace.read(stream, diverged.step()), diverged);
      return new DivergenceReport(source.name(), diverged.step(), failure, "");
    }
  }

  /**
   * Returns the command that replays the saved trace. If a replay would not reproduce the failure, returns the command
   * that reruns the whole test.
   */
  private String replaying(DivergenceReport report, Path file) {
    try {
      return replay(report.failure().trace()).isPresent() ? command.with(REPLAY, file.toString()) : command.alone();
    } catch (UnreplayableTraceException e) {
      return command.alone();
    }
  }

  private Optional<Diverged> replay(Trace trace) {
    Replayer replayer = new Replayer(factory).assumingUnobserved();
    try {
      return replayer.replay(trace.stream("the saved trace"), new ActionCoverage()) instanceof Diverged diverged
          ? Optional.of(diverged) : Optional.empty();
    } catch (OtherResultException e) {
      return Optional.empty(); // Both callers then rely on the check of the whole model.
    }
  }

  /** Returns the file for a failure's trace. A hash in its name keeps two failures of one model apart. */
  private static Path fileFor(String name, String failure) {
    String stem = name.replace(ItfWriter.SUFFIX, "").replace(' ', '-').replace('/', '-');
    return OutputFiles.forTrace(
        DIRECTORY.resolve(stem + "-" + Hash.of(failure).substring(0, HASH_DIGITS) + ItfWriter.SUFFIX).toAbsolutePath());
  }

  private String save(DivergenceReport found, Path file, String again, Function<DivergenceReport, String> text) {
    Trace trace = found.failure().trace();
    Trace noted = new Trace(trace.header().withNote(SAVED_BY, check), trace.states());
    DivergenceReport report = new DivergenceReport(found.traceName(), found.foundAt(),
        new PrefixShrinker.Failure(noted, found.failure().diverged()), again);
    return save(file, report::writePrefix) + "\n\n" + text.apply(report);
  }

  private static String save(Path file, TraceOutput output) {
    try {
      Files.createDirectories(DIRECTORY);
      output.writeTo(file);
      return "saved as " + file;
    } catch (IOException e) {
      // A read-only working directory must not hide the failure.
      return "not saved: " + e;
    }
  }

  private interface TraceOutput {
    void writeTo(Path file) throws IOException;
  }
}
