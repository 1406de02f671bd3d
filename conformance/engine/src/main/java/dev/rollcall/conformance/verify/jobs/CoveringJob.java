package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.explore.graph.CoveringSuite.Walk;
import dev.rollcall.conformance.model.CoveringTraces;
import dev.rollcall.conformance.model.CoveringTraces.Enabled;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.SpecHash;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;

/**
 * Exports a model's traces for replay on additional store backends. The full suite covers every transition. Those
 * backends are slow, so a run may export only a sample. Stateless.
 */
public final class CoveringJob {
  /** The default number of sampled traces. The sample grows until it covers every action and refusal reason. */
  public static final OptionalInt SAMPLE = OptionalInt.of(50);

  private final RunFiles files;
  private final OptionalInt sample;
  private final long seed;

  /** @param sample the minimum number of sampled traces, unless the suite has fewer; empty for the whole suite */
  public CoveringJob(RunFiles files, OptionalInt sample, long seed) {
    this.files = files;
    this.sample = sample;
    this.seed = seed;
  }

  /** @param factory starts the implementation on its fastest store, to measure what each trace covers */
  public JobFindings.Covering run(Manifest.Model model, SystemUnderTest.Factory factory, ProgressListener progress)
      throws IOException {
    CoveringTraces traces = new CoveringTraces();
    CheckResult result;
    try {
      result = traces.explore(files.specDir(), model, files.workDir().resolve("covering"), progress);
    } catch (IllegalArgumentException e) {
      return failed(model, e.getMessage());
    }
    if (!result.passed()) {
      return failed(model, ModelCheck.describe(result.outcome()));
    }
    progress.onPhase("selecting traces");
    CoveringSuite suite = traces.suite();
    TraceHeader header = SpecHash.recordedIn(model.header(result.spec()), model.runIn(files.specDir()));
    List<Walk> walks = sample.isEmpty() ? suite.walks() : sample(traces, suite, header, factory);
    Path directory = files.coveringDir(model.name());
    progress.onPhase("writing traces");
    traces.write(suite, walks, header, directory, Enabled.ONCE_PER_STATE);
    return new JobFindings.Covering(model.name(), walks.size(), suite.walks().size(), Hash.of(directory), List.of());
  }

  private static JobFindings.Covering failed(Manifest.Model model, String why) {
    return new JobFindings.Covering(model.name(), 0, 0, "",
        List.of(
            Problem.Kind.MISCONFIGURED.of(model.name(), "model " + model.name() + " has no covering suite: " + why)));
  }

  /** Returns a seeded random sample of traces that covers the same actions and refusal reasons as the whole suite. */
  private List<Walk> sample(
      CoveringTraces traces, CoveringSuite suite, TraceHeader header, SystemUnderTest.Factory factory) {
    List<Walk> drawn = new ArrayList<>(suite.walks());
    Collections.shuffle(drawn, new Random(seed));
    Iterator<Trace> trace = traces.traces(suite, drawn, header, Enabled.ONCE_PER_STATE).iterator();
    Replayer replayer = new Replayer(factory);
    ActionCoverage coverage = new ActionCoverage();
    int kinds = 0;
    List<Walk> chosen = new ArrayList<>();
    for (Walk walk : drawn) {
      boolean diverges = replayer.replay(trace.next().stream(header.model()), coverage) instanceof Diverged;
      int covered = coverage.counts().size() + coverage.refusals().counts().values().stream().mapToInt(Map::size).sum();
      if (diverges || covered > kinds || chosen.size() < sample.orElseThrow()) {
        chosen.add(walk);
      }
      kinds = covered;
    }
    return chosen;
  }
}
