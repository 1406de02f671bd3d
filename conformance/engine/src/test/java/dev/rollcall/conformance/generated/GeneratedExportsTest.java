package dev.rollcall.conformance.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.model.CoveringTraces;
import dev.rollcall.conformance.replay.OtherResultException;
import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.WalkOptions;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever passes exploration replays the exported traces of a generated specification with choices inside its actions.
 * {@code -Dspecs=200} tries more specifications, and {@code -Dseed=N -Dspecs=1} repeats one.
 */
@Tag("slow")
class GeneratedExportsTest {
  private static final long SEED = Long.getLong("seed", 1);

  @TempDir
  Path directory;

  static LongStream seeds() {
    return LongStream.range(SEED, SEED + Integer.getInteger("specs", 3));
  }

  @ParameterizedTest(name = "-Dseed={0} -Dspecs=1")
  @MethodSource("seeds")
  void a_verified_class_or_process_replays_every_trace_unless_it_avoids_a_result(long seed) throws Exception {
    Model model = RandomModel.of(seed);
    TlcRun run = model.writeWithChoices(directory);
    List<TraceSource> traces = export(run, seed);
    for (boolean follows : List.of(true, false)) {
      check(run, AnnotatedSystem.of(() -> new ChoosingProgram(model, follows)), follows, traces);
      try (ChildProcess child =
          ChildProcess.factory(ChoosingProgram.command(model, follows), ChildProcess.Options.forModel(run))) {
        check(run, child, follows, traces);
      }
    }
  }

  private List<TraceSource> export(TlcRun run, long seed) throws IOException {
    CoveringTraces covering = new CoveringTraces();
    SpecInfo spec = covering.explore(run).spec();
    TraceHeader header =
        TraceHeader.of(run.rootModule(), run.model(), "TLC", spec.variables()).withConstants(spec.constants());
    CoveringSuite suite = covering.suite();
    List<Trace> traces = new ArrayList<>();
    covering.traces(suite, suite.walks(), header, CoveringTraces.Enabled.ONCE_PER_STATE).forEach(traces::add);
    Tlc.walk(run, new WalkOptions(seed, 2, 20)).traces().forEach(walk -> traces.add(new Trace(header, walk)));
    return TraceFiles.write(directory.resolve("traces"), traces).stream().map(TraceSource::file).toList();
  }

  private static void check(TlcRun run, ExplorableSystem.Factory factory, boolean follows, List<TraceSource> traces)
      throws IOException, InterruptedException {
    Exploration found = Explorer.run(run, factory, ExploreOptions.ALL);
    assertThat(found.passed()).as("%s %s", found.tlc().outcome(), found.divergence()).isTrue();
    try {
      ReplaySuite suite = new ReplaySuite(new Replayer(factory), new ReplaySuite.Options(1, false));
      assertThat(suite.run(traces, (done, steps, failures) -> {}).failures()).isEmpty();
    } catch (OtherResultException e) {
      assertThat(follows || found.choices().isComplete()).as(e.getMessage()).isFalse();
    }
  }
}
