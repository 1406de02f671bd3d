package dev.rollcall.tools.spec;

import dev.rollcall.conformance.preflight.Preflight;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.workspace.OwnSpec;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "preflight",
    description = {
        "Prepares your own specification for conformance checking.",
        "",
        "Shows the actions and variables that the engine finds in a TLA+ specification, and anything that prevents "
            + "checking a class against it. With --adapter, it writes the interface that maps them to the methods "
            + "of your class. See docs/own-system.md."},
    footer = {
        "", "Exit codes: 0 the specification is usable, 1 it is not, 2 bad usage or input.",
        "", "Example:",
        "  scripts/rollcall preflight Lock.tla Lock.cfg --adapter LockSpec.java"})
public final class PreflightCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "SPEC.tla", description = "The root module.")
  private Path spec;

  @Parameters(index = "1", paramLabel = "CFG", description = "Its TLC configuration. Properties are not checked.")
  private Path cfg;

  @Option(names = "--time", paramLabel = "TIME", defaultValue = "5s",
      description = "How long to explore the model, counted from its first step (default: ${DEFAULT-VALUE}).")
  @Range("100ms..24h")
  private Duration time;

  @Option(names = "--adapter", paramLabel = "FILE", description = "Write the interface to this new file.")
  private Path adapter;

  @Mixin
  private OwnSpec.Libraries libraries;

  @Override
  public Integer call() throws IOException {
    if (!spec.toString().endsWith(".tla") || !Files.isRegularFile(spec)) {
      throw new BadInputException(spec + " is not a TLA+ module: name a file that ends with .tla");
    } else if (!Files.isRegularFile(cfg)) {
      throw new BadInputException(cfg + " is not a TLC configuration: there is no such file");
    } else if (!List.of(libraries.paths).stream().allMatch(Files::exists)) {
      throw new BadInputException("--library: a path does not exist, among " + List.of(libraries.paths));
    }
    Preflight preflight;
    try {
      preflight = Preflight.of(TlcRun.of(spec, cfg).withLibrary(libraries.paths).withTimeLimit(time)
          .withMessages(Workspace.messagePrinter()));
    } catch (UnreplayableTraceException unusable) {
      System.out.println(unusable.getMessage());
      return Rollcall.VIOLATION;
    }
    System.out.print(preflight.text());
    if (adapter != null && preflight.fits()) {
      write(preflight.adapter());
    }
    return Rollcall.exitCode(preflight.fits());
  }

  private void write(String source) throws IOException {
    try {
      Files.writeString(adapter, source, StandardOpenOption.CREATE_NEW);
      System.out.println("\n" + adapter + " names the actions and variables; complete the marked places.");
    } catch (FileAlreadyExistsException e) {
      throw new BadInputException(adapter + " exists already; name another file");
    }
  }
}
