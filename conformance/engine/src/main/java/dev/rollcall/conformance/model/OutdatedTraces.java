package dev.rollcall.conformance.model;

import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Refuses a trace whose model has changed since the export, because its replay says nothing about the current one. A
 * trace is compared only with the model that it names, and only if it has a {@link SpecHash}. Thread-safe.
 */
public final class OutdatedTraces {
  private static final String TO_KEEP =
      "To keep a trace as a test of its own, remove \"" + SpecHash.NOTE + "\" from its \"#meta\"";

  private final Function<TraceHeader, Stream<TlcRun>> models;
  private final Map<List<String>, Boolean> hasModel = new ConcurrentHashMap<>();

  /** @param models finds the current models that have the name of a trace's model */
  private OutdatedTraces(Function<TraceHeader, Stream<TlcRun>> models) {
    this.models = models;
  }

  /** Compares traces with the models of a directory's manifest. */
  public static OutdatedTraces ofManifest(Path specDir) {
    return new OutdatedTraces(header -> Manifest.readIgnoringUnlisted(specDir).entry(header.model())
        .map(entry -> entry.runIn(specDir)).stream());
  }

  /** Compares traces with a given model, or with the one beside it that they name. */
  public static OutdatedTraces of(Function<TraceHeader, Optional<TlcRun>> given) {
    return new OutdatedTraces(header -> given.apply(header).stream().flatMap(model -> named(header, model)));
  }

  private static Stream<TlcRun> named(TraceHeader header, TlcRun given) {
    if (isCurrent(header, given)) {
      return Stream.of(given);
    }
    TlcRun named = given.model().equals(header.model()) ? given
        : given.withConfigFile(given.configFile().resolveSibling(header.model() + ".cfg"));
    return Stream.concat(Stream.of(named).filter(model -> Files.isRegularFile(model.configFile())),
        DivergenceCause.listedModel(given.specDir(), header.model()).stream());
  }

  /**
   * Checks a trace against a specification that the user has named.
   *
   * @throws UnreplayableTraceException if it is outdated, or has the hash of a model that cannot be found
   */
  public void requireKnownAndCurrent(TraceSource trace) throws IOException {
    try (TraceStream stream = trace.open()) {
      TraceHeader header = stream.header();
      if (!requireCurrent(header, trace.name())) {
        throw new UnreplayableTraceException(trace.name() + " may be outdated: the given specification has no model "
            + header.model() + " of the module " + header.module() + ". Give that model's configuration, or list it in "
            + Manifest.FILE + ". " + TO_KEEP);
      }
    }
  }

  /**
   * Checks a trace, if its model is known.
   *
   * @throws UnreplayableTraceException if it is outdated
   */
  public void requireCurrent(TraceSource trace) throws IOException {
    try (TraceStream stream = trace.open()) {
      requireCurrent(stream.header(), trace.name());
    }
  }

  /**
   * Like {@link #requireCurrent(TraceSource)}, for a trace that is already open.
   *
   * @return false if the trace has a hash, but its model is unknown
   */
  public boolean requireCurrent(TraceHeader header, String name) {
    String hash = header.notes().get(SpecHash.NOTE);
    return hash == null || hasModel.computeIfAbsent(List.of(header.module(), header.model(), hash), _ -> {
      List<TlcRun> named = models.apply(header).filter(model -> model.rootModule().equals(header.module())).toList();
      if (!named.isEmpty() && named.stream().noneMatch(model -> isCurrent(header, model))) {
        throw outdated(name, named.get(0), header.model());
      }
      return !named.isEmpty();
    });
  }

  private static boolean isCurrent(TraceHeader header, TlcRun model) {
    try {
      return SpecHash.isCurrent(header.notes().getOrDefault(SpecHash.NOTE, ""), model);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static UnreplayableTraceException outdated(String trace, TlcRun now, String model) {
    return new UnreplayableTraceException(trace + " is outdated: " + now.specDir().resolve(now.rootModule() + ".tla")
        + ", a module that it uses, or the configuration of model " + model + " has changed since the export. Moving a"
        + " formula to another column also counts. Export the traces again, and delete the old ones that remain. "
        + TO_KEEP);
  }
}
