package dev.rollcall.tools.verify;

import dev.rollcall.conformance.Proofs.MissingProverException;
import dev.rollcall.conformance.explore.Explorer.OutOfMemoryException;
import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.replay.ReplaySuite.EmptySuiteException;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.Distributed.ClusterException;
import dev.rollcall.conformance.tlc.Tlc.BadJarException;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.TraceFormatException;
import dev.rollcall.conformance.verify.Systems.UnknownSystemException;
import dev.rollcall.tools.cli.CommandSet;
import dev.rollcall.tools.journal.ValidateCommand;
import dev.rollcall.tools.spec.CheckCommand;
import dev.rollcall.tools.spec.ExportCommand;
import dev.rollcall.tools.spec.PreflightCommand;
import dev.rollcall.tools.spec.ProveCommand;
import dev.rollcall.tools.spec.WorkerCommand;
import dev.rollcall.tools.workspace.TlcOption;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The commands that check specifications, and that check implementations and logs against them. */
public final class VerificationCommands implements CommandSet {
  @Override
  public List<Class<?>> commands() {
    return List.of(VerifyCommand.class, CheckCommand.class, ExploreCommand.class, ProveCommand.class,
        DiffCommand.class, PreflightCommand.class, WorkerCommand.class, ExportCommand.class, ReplayCommand.class,
        MutantsCommand.class, ValidateCommand.class, ReportCommand.class);
  }

  @Override
  public void addSharedOptions(CommandLine command) {
    TlcOption.addTo(command);
  }

  @Override
  public void applySharedOptions(ParseResult command) {
    Remedy.useCommandLine();
    TlcOption.apply(command);
  }

  @Override
  public Optional<String> inputError(Throwable failure) {
    if (failure instanceof ClusterException) {
      return Optional.of(failure.getMessage() + System.lineSeparator()
          + "Runs on several machines are described in docs/running-checks.md.");
    }
    boolean isBadInput = failure instanceof BadManifestException || failure instanceof BadSpecException
        || failure instanceof UnknownSystemException || failure instanceof BadJarException
        || failure instanceof TraceFormatException || failure instanceof UnreplayableTraceException
        || failure instanceof EmptySuiteException || failure instanceof OutOfMemoryException
        || failure instanceof MissingProverException;
    return isBadInput ? Optional.of(String.valueOf(failure.getMessage())) : Optional.empty();
  }
}
