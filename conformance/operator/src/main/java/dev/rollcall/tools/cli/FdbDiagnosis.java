package dev.rollcall.tools.cli;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Diagnoses FoundationDB from its client's status, and points to {@code fdbcli} for what only the servers know. */
final class FdbDiagnosis implements StoreDiagnosis {
  private final Optional<Path> clusterFile;

  /** Keeps the shared connection open, so that its status outlives a store that has closed or failed to open. */
  private final FdbStore connection;

  private boolean hasAnswered;

  /** Throws like {@link FdbStore#open(FdbOptions)}, but does not wait for the database. */
  FdbDiagnosis(FdbOptions options) {
    clusterFile = options.findClusterFile();
    connection = FdbStore.open(options.withPrefix(Bytes.EMPTY));
  }

  @Override
  public void storeAnswered() {
    hasAnswered = true;
  }

  @Override
  public List<String> findings() {
    return findings(connection.clientStatus(), clusterFile, hasAnswered);
  }

  static List<String> findings(Optional<String> clientStatus, Optional<Path> clusterFile, boolean hasAnswered) {
    List<String> lines =
        new ArrayList<>(clientStatus.map(json -> ClientStatus.explain(json, hasAnswered)).orElse(List.of()));
    lines.add("For the state of the database, run: fdbcli"
        + clusterFile.map(file -> Shell.option("-C", file)).orElse("") + " --exec status");
    return lines;
  }

  @Override
  public void close() {
    connection.close();
  }
}
