package dev.rollcall.comparison.server;

import com.apple.foundationdb.FDB;
import com.apple.foundationdb.FDBException;
import dev.rollcall.comparison.candidate.Candidate;
import dev.rollcall.comparison.candidate.Peer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The installed programs that a run needs. Each is a path, or a name to look up on the {@code PATH}. */
public record Programs(String fdbserver, String fdbcli, String etcd) {
  private static final String FDB_RELEASES = " 7.3 from https://github.com/apple/foundationdb/releases";

  /** Returns a message for each program or library that the given products need but that is not installed. */
  public List<String> missing(Collection<Peer> peers) {
    List<String> missing = new ArrayList<>();
    if (peers.stream().anyMatch(Peer::usesFoundationDb)) {
      check("fdbserver", fdbserver, "foundationdb-server" + FDB_RELEASES).ifPresent(missing::add);
      check("fdbcli", fdbcli, "foundationdb-clients" + FDB_RELEASES).ifPresent(missing::add);
      checkClientLibrary().ifPresent(missing::add);
    }
    if (peers.contains(Peer.ETCD)) {
      check("etcd", etcd, "etcd 3.4 or later (on Debian and Ubuntu, the package etcd-server)").ifPresent(missing::add);
    }
    return missing;
  }

  private static Optional<String> check(String name, String program, String toInstall) {
    Stream<Path> places = program.contains(File.separator) ? Stream.of(Path.of(program))
        : Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .map(directory -> Path.of(directory, program));
    if (places.anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file))) {
      return Optional.empty();
    }
    return Optional.of("Cannot find the program " + program + ". Install " + toInstall
        + ", and add it to the PATH or give its path with --" + name + ".");
  }

  private static Optional<String> checkClientLibrary() {
    try {
      FDB.selectAPIVersion(Candidate.FDB_API_VERSION);
      return Optional.empty();
    } catch (LinkageError | FDBException e) {
      return Optional.of("Cannot load libfdb_c (" + e.getMessage() + "). Install foundationdb-clients" + FDB_RELEASES
          + ", or put -DFDB_LIBRARY_PATH_FDB_C=ABSOLUTE_PATH into JAVA_TOOL_OPTIONS.");
    }
  }
}
