package dev.rollcall.tools.migration;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.tools.CommittedTraces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Starts simulated clusters that host actors, using the TLA+ constants of a checked-in trace. */
public final class MigrationTraces {
  private static final Path FORGETS = named("ForgottenActorComesBack");

  private MigrationTraces() {}

  private static Path named(String trace) {
    return CommittedTraces.of("migration").stream()
        .filter(file -> file.getFileName().toString().startsWith(trace + ".")).findFirst().orElseThrow();
  }

  /** Starts a simulated cluster with two nodes and one actor, whose placement record may be deleted. */
  public static ExplorableSystem start() {
    return start(new MigrationFactory());
  }

  public static ExplorableSystem start(MigrationFactory factory) {
    try (TraceStream reader = TraceSource.file(FORGETS).open()) {
      return factory.start(reader.header(), reader.next());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
