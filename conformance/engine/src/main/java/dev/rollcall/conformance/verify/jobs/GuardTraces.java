package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.FollowedSteps;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.mutate.StoredCounterexamples;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives a trace for each guard from the counterexample of its spec mutant. The unmutated spec takes the same steps up
 * to the first one that it forbids. In that state, only the guard that the mutant lacks refuses the step. So a replay
 * of the trace tests the guard as a handwritten witness would. Immutable.
 */
public final class GuardTraces {
  private final RunFiles files;
  private final ResultCache cache;
  private final Map<Manifest.Mutant, List<String>> counterexamples;

  /**
   * @param mutants the names of the mutants that have a trace
   * @param traces the hash of those files
   */
  record Written(List<String> mutants, String traces) {}

  private GuardTraces(RunFiles files, ResultCache cache, Map<Manifest.Mutant, List<String>> counterexamples) {
    this.files = files;
    this.cache = cache;
    this.counterexamples = counterexamples;
  }

  /**
   * Returns one instance for each module and configuration of a system's mutants, because loading a model takes longer
   * than following a counterexample. Only modules against which the implementation is explored count.
   *
   * @param checked the mutants of this run. The other mutants, and those that survived, use their stored counterexample
   */
  public static List<GuardTraces> of(String system, Manifest manifest, List<JobFindings.Mutant> checked, RunFiles files,
      ResultCache cache) throws IOException {
    List<String> modules = manifest.models().stream()
        .filter(model -> model.system().equals(system) && model.conformance()).map(Manifest.Model::module).toList();
    StoredCounterexamples stored = StoredCounterexamples.read(files.specDir());
    Map<List<String>, Map<Manifest.Mutant, List<String>>> byModel = new LinkedHashMap<>();
    for (Manifest.Mutant mutant : manifest.mutants().stream().filter(it -> modules.contains(it.module())).toList()) {
      checked.stream().filter(result -> result.row().name().equals(mutant.name()) && result.row().killed())
          .map(JobFindings.Mutant::steps).findFirst().or(() -> stored.of(mutant.name()))
          .ifPresent(steps -> byModel
              .computeIfAbsent(List.of(mutant.module(), mutant.cfg()), _ -> new LinkedHashMap<>())
              .put(mutant, steps));
    }
    return byModel.values().stream().map(group -> new GuardTraces(files, cache, group)).toList();
  }

  /** Returns the first mutant. All mutants of this instance have its module and configuration. */
  public Manifest.Mutant first() {
    return counterexamples.keySet().iterator().next();
  }

  /** Writes the traces, unless they are current, and returns their files. */
  public List<Path> export() throws IOException {
    String key = new CacheKeys(files.specDir()).of(first(), "guard traces", counterexamples.toString());
    Optional<Written> cached =
        cache.find(key, Written.class).filter(earlier -> earlier.traces.equals(hashOf(earlier.mutants)));
    Written written = cached.orElseGet(() -> Tlc.evaluate(first().runIn(files.specDir()), this::write));
    if (cached.isEmpty()) {
      cache.put(key, written);
    }
    return written.mutants.stream().map(files::guardTrace).toList();
  }

  private Written write(Evaluator spec) {
    List<String> mutants = new ArrayList<>();
    counterexamples.forEach((mutant, steps) -> FollowedSteps.untilForbidden(spec, steps).ifPresent(followed -> {
      write(new Trace(mutant.header(spec.spec()), followed.states()), files.guardTrace(mutant.name()));
      mutants.add(mutant.name());
    }));
    return new Written(mutants, hashOf(mutants));
  }

  private static void write(Trace trace, Path file) {
    try {
      Files.createDirectories(file.resolveSibling(""));
      ItfWriter.write(trace, file, ItfWriter.Layout.COMPACT);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  private String hashOf(List<String> mutants) {
    return Hash.of(mutants.stream().map(files::guardTrace).toArray());
  }
}
