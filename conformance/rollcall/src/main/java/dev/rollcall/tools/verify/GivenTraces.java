package dev.rollcall.tools.verify;

import dev.rollcall.conformance.model.DumpResolver;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfLimits;
import dev.rollcall.conformance.trace.ItfOptions;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.TlcDump;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

  GivenTraces(Workspace workspace, OwnSpec own, ItfOptions options, ItfLimits limits) {
    this.workspace = workspace;
    this.own = own;
    this.options = options;
    this.limits = limits;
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
      return TraceSource.file(file, options, limits);
    } else if (!options.action().isEmpty()) {
      throw new BadInputException(file + " is from TLC's -dumpTrace json, which names the actions: omit --action-from");
    }
    return DumpResolver.resolve(TlcDump.read(file, limits), modelOf(file), options.ignored()).source(file.toString());
  }

  private TlcRun modelOf(Path dump) {
    Path module = workspace.spec().resolve(DEFAULT_MODULE);
    return own.model(Files.isRegularFile(module) ? module : workspace.spec()).orElseThrow(() -> new BadInputException(
        dump + " is from TLC's -dumpTrace json: give the module that TLC checked with --spec FILE.tla"));
  }
}
