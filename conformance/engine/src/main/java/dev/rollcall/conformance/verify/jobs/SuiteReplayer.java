package dev.rollcall.conformance.verify.jobs;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.DivergenceReport;
import dev.rollcall.conformance.replay.PrefixShrinker;
import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.OutputFiles;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Replays suites of traces on an implementation, and reports the shortest divergence in full. Not thread-safe. */
public final class SuiteReplayer {
  private static final int SHRINKING_REPLAYS = 200;

  private final SystemUnderTest.Factory factory;
  private final int threads;
  private final Path failuresDir;
  private final UnaryOperator<String> command;
  private final String requestedStore;
  private final ActionCoverage coverage = new ActionCoverage();
  private final List<Verdict.SuiteRow> rows = new ArrayList<>();
  private final List<String> reused = new ArrayList<>();
  private boolean hasDiverged;

  /** What the verdict says about a suite, apart from its results; see {@link Verdict.SuiteRow}. */
  public record Suite(String name, String note, boolean sampled) {
    public static Suite named(String name) {
      return new Suite(name, "", false);
    }

    /** @param all the number of traces that cover every transition of the model */
    public static Suite covering(String name, int replayed, int all) {
      boolean sampled = replayed < all;
      String extent = sampled ? String.format(Locale.ROOT, "a sample of %,d traces with every action and refusal", all)
          : "every transition of the model";
      return new Suite(name, extent + "; refusals are checked once per state, to save round trips", sampled);
    }
  }

  /** The cached counts of a suite that has passed. */
  record Passed(long traces, long steps, long millis, Map<String, Long> performed,
      Map<String, ? extends Map<String, Long>> refused) {
    static Passed of(ReplaySuite.Summary summary) {
      return new Passed(summary.traces(), summary.steps(), summary.elapsed().toMillis(), summary.coverage().counts(),
          summary.coverage().refusals().counts());
    }

    ReplaySuite.Summary summary() {
      return new ReplaySuite.Summary(
          traces, steps, Duration.ofMillis(millis), JobFindings.coverageOf(performed, refused), List.of());
    }
  }

  /**
   * @param failuresDir the directory for the failing prefixes of traces
   * @param command the command that replays a single trace, without the trace argument
   */
  public SuiteReplayer(SystemUnderTest.Factory factory, int threads, Path failuresDir, String command) {
    this(factory, threads, failuresDir, trace -> command + " " + trace);
  }

  /** @param command maps the name of a trace to the command that replays it */
  public SuiteReplayer(SystemUnderTest.Factory factory, int threads, Path failuresDir, UnaryOperator<String> command) {
    this(factory, threads, failuresDir, command, "");
  }

  /** @param requestedStore the name of the store, if that is used only on request; otherwise empty */
  public SuiteReplayer(SystemUnderTest.Factory factory, int threads, Path failuresDir, UnaryOperator<String> command,
      String requestedStore) {
    this.factory = factory;
    this.threads = threads;
    this.failuresDir = failuresDir;
    this.command = command;
    this.requestedStore = requestedStore;
  }

  /** Returns the file in which the shortest divergence of a suite is saved. */
  public Path prefix(String suite) {
    return OutputFiles.forTrace(failuresDir.resolve(suite.replace(' ', '-') + ItfWriter.SUFFIX));
  }

  /** Replays one suite and describes its divergence, if any. Only the first failing suite gets a full report. */
  public List<String> replay(String name, List<TraceSource> traces, Progress progress)
      throws IOException, InterruptedException {
    return run(Suite.named(name), traces, progress).stream().map(Problem::text).toList();
  }

  public List<Problem> run(Suite suite, List<TraceSource> traces, Progress progress)
      throws IOException, InterruptedException {
    return finish(suite, replayAll(suite.name(), traces, progress), progress);
  }

  /**
   * Like {@link #run}, but reuses and caches a pass.
   *
   * @param key hashes the traces, the code and the store
   */
  public List<Problem> runOrReuse(Suite suite, List<TraceSource> traces, Progress progress,
      ResultCache cache, String key) throws IOException, InterruptedException {
    Optional<Passed> cached = cache.find(key, Passed.class);
    if (cached.isPresent()) {
      reused.add(suite.name());
      return finish(suite, cached.get().summary(), progress);
    }
    ReplaySuite.Summary summary = replayAll(suite.name(), traces, progress);
    if (summary.passed()) {
      cache.put(key, Passed.of(summary));
    }
    return finish(suite, summary, progress);
  }

  private ReplaySuite.Summary replayAll(String name, List<TraceSource> traces, Progress progress)
      throws IOException, InterruptedException {
    progress.at(name, "");
    ReplaySuite suite = new ReplaySuite(new Replayer(factory), new ReplaySuite.Options(threads, false));
    return suite.run(traces, (done, steps, failures) -> progress.at(name,
        String.format(Locale.ROOT, "%,d of %s, %s", done, count(traces.size(), "trace"), count(steps, "step"))));
  }

  private List<Problem> finish(Suite suite, ReplaySuite.Summary summary, Progress progress)
      throws IOException {
    String name = suite.name();
    progress.done(name);
    add(suite, summary);
    return summary.passed() ? List.of()
        : List.of(Problem.Kind.DIVERGED.of(name, described(name, summary)).withTrace(prefix(name)));
  }

  /** Adds the counts and the report row of a suite that has already been replayed. */
  public void add(Suite suite, ReplaySuite.Summary summary) {
    coverage.add(summary.coverage());
    rows.add(new Verdict.SuiteRow(suite.name(), summary.passed(), summary.traces(), summary.steps(),
        summary.refusals(), summary.elapsed().toMillis() / 1e3, suite.note(), suite.sampled(), requestedStore));
  }

  private String described(String suite, ReplaySuite.Summary summary) throws IOException {
    DivergenceReport report = report(
        Collections.min(summary.failures(), Comparator.comparingInt(failure -> failure.diverged().step())));
    Files.createDirectories(failuresDir);
    Path prefix = prefix(suite);
    report.writePrefix(prefix);
    String found = summary.failures().size() + " of " + count(summary.traces(), "trace") + " of suite '" + suite
        + (summary.failures().size() == 1 ? "' diverges" : "' diverge") + "; the shortest, cut to where it fails, is "
        + prefix;
    boolean isFirst = !hasDiverged;
    hasDiverged = true;
    return isFirst ? found + "\n\n" + report.text() : found;
  }

  public ActionCoverage coverage() {
    return coverage;
  }

  public List<Verdict.SuiteRow> rows() {
    return rows;
  }

  /** Returns the names of the suites whose results came from the cache. */
  public List<String> reused() {
    return reused;
  }

  private DivergenceReport report(ReplaySuite.Failure failure) throws IOException {
    try (TraceStream stream = failure.trace().open()) {
      Trace trace = Trace.read(stream, failure.diverged().step());
      var shortest = new PrefixShrinker(new Replayer(factory), SHRINKING_REPLAYS).shrink(trace, failure.diverged());
      return new DivergenceReport(failure.trace().name(), failure.diverged().step(), shortest,
          command.apply(failure.trace().name()));
    }
  }
}
