package dev.rollcall.tools.verify;

import dev.rollcall.conformance.model.DumpResolver;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.OutdatedTraces;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfLimits;
import dev.rollcall.conformance.trace.ItfOptions;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.StatePaths;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.conformance.trace.TlcDump;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Shell;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Opens the traces on a command line: ITF files, and the files that TLC writes with {@code -dumpTrace json}. */
final class GivenTraces {
  private static final String DEFAULT_MODULE = "MCClusterMembership.tla";

  static final String HELP = "A file from TLC's -dumpTrace json is a trace too. Give the model that TLC checked with "
      + "--spec FILE.tla and --cfg (default: " + DEFAULT_MODULE + "). Run TLC without ALIAS, and name the file "
      + "itself, not its directory. A loop is followed once.";

  private final Workspace workspace;
  private final OwnSpec own;
  private final ItfOptions options;
  private final ItfLimits limits;
  /** The variables and paths that the options name, but that none of the traces opened so far has. */
  private final Set<String> unmatched;

  GivenTraces(Workspace workspace, OwnSpec own, ItfOptions options, ItfLimits limits) {
    this.workspace = workspace;
    this.own = own;
    this.options = options;
    this.limits = limits;
    this.unmatched = new TreeSet<>(options.ignored());
    if (!options.action().isEmpty()) {
      unmatched.add(options.action());
    }
  }

  static boolean isTrace(Path file) throws IOException {
    return file.toString().endsWith(ItfWriter.SUFFIX) || TlcDump.isDump(file);
  }

  static boolean hasDump(List<Path> files) throws IOException {
    for (Path file : files) {
      if (TlcDump.isDump(file)) {
        return true;
      }
    }
    return false;
  }

  static Trace read(TraceSource source) throws IOException {
    try (TraceStream stream = source.open()) {
      return Trace.read(stream, Integer.MAX_VALUE - 1);
    }
  }

  List<TraceSource> sources(List<Path> files) throws IOException {
    List<TraceSource> sources = new ArrayList<>();
    for (Path file : files) {
      sources.add(source(file));
    }
    return sources;
  }

  TraceSource source(Path file) throws IOException {
    if (!TlcDump.isDump(file)) {
      match(file);
      if (!options.params().isEmpty()) {
        // Otherwise the program would be blamed for a step that it was sent without parameters.
        try (ItfReader trace = open(file, options)) {
          trace.requireParams();
        }
      }
      return TraceSource.file(file, options, limits);
    } else if (!options.action().isEmpty()) {
      throw new BadInputException(file + " is from TLC's -dumpTrace json, which names the actions: omit --action-from"
          + (options.params().isEmpty() ? "" : " and --params-from"));
    }
    TlcDump dump = TlcDump.read(file, limits);
    unmatched.removeAll(dump.initial().vars().keySet());
    return withoutIgnoredPaths(DumpResolver.resolve(dump, modelOf(file), options.ignored())).source(file.toString());
  }

  /** Describes the options that name nothing in any of the traces opened so far. */
  Optional<String> unmatchedOptions() {
    return unmatched.isEmpty() ? Optional.empty() : Optional.of(unmatched.stream()
        .map(name -> Shell.option(name.equals(options.action()) ? "--action-from" : "--ignore", name).strip())
        .collect(Collectors.joining(", ", "no trace has the variable or path of ",
            ". Give a variable, or a path as a divergence prints it, such as accounts[alice].log")));
  }

  /** Refuses outdated traces. With {@code --spec}, also refuses those whose model cannot be found there. */
  void requireCurrent(List<TraceSource> traces) throws IOException {
    Optional<TlcRun> model = own.model(workspace.spec());
    boolean hasManifest = Files.exists(workspace.spec().resolve(Manifest.FILE));
    OutdatedTraces outdated =
        hasManifest ? OutdatedTraces.ofManifest(workspace.spec()) : OutdatedTraces.of(header -> model);
    for (TraceSource trace : traces) {
      if (workspace.isSpecGiven()) {
        outdated.requireKnownAndCurrent(trace);
      } else {
        outdated.requireCurrent(trace);
      }
    }
  }

  private void match(Path file) throws IOException {
    if (!unmatched.isEmpty()) {
      // Here the action is only looked for. Reading it would fail if it is missing.
      ItfOptions names = ItfOptions.DEFAULT.ignoring(unmatched.toArray(String[]::new))
          .ignoring(options.ignored().toArray(String[]::new));
      try (ItfReader trace = open(file, names)) {
        unmatched.retainAll(trace.unmatchedOptions());
      }
    }
  }

  private ItfReader open(Path file, ItfOptions reading) throws IOException {
    return ItfReader.open(file.toString(), () -> TextFile.open(file, Long.MAX_VALUE), limits, reading);
  }

  /** Like an ignored variable, an ignored path also removes the lists of enabled steps. */
  private Trace withoutIgnoredPaths(Trace dump) {
    TraceHeader header = StatePaths.ignoring(dump.header(), options.ignored());
    List<String> paths = StatePaths.ignoredIn(header);
    dump.states().forEach(state -> unmatched.removeIf(path -> StatePaths.find(state.vars(), path).isPresent()));
    return paths.isEmpty() ? dump : new Trace(header, dump.states().stream().map(state -> new TraceState(state.index(),
        state.action(), state.params(), StatePaths.without(state.vars(), paths), Optional.empty(), state.arePicks(),
        state.nondeterminism())).toList());
  }

  private TlcRun modelOf(Path dump) {
    Path module = workspace.spec().resolve(DEFAULT_MODULE);
    return own.model(Files.isRegularFile(module) ? module : workspace.spec()).orElseThrow(() -> new BadInputException(
        dump + " is from TLC's -dumpTrace json: give the module that TLC checked with --spec FILE.tla"));
  }
}
