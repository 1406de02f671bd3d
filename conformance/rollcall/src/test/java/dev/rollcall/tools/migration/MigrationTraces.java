package dev.rollcall.tools.migration;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.tools.CommittedTraces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Starts actor systems with the constants of a committed trace. */
public final class MigrationTraces {
  private static final Path FORGETS = named("ForgottenActorComesBack");
  private static final Path MOVES = named("LeavingNodeHandsOver");

  private MigrationTraces() {}

  private static Path named(String trace) {
    return CommittedTraces.of("migration").stream()
        .filter(file -> file.getFileName().toString().startsWith(trace + ".")).findFirst().orElseThrow();
  }

  /** Starts a system with two nodes and one forgettable actor. */
  public static ExplorableSystem start() {
    return start(new MigrationFactory());
  }

  static ExplorableSystem start(MigrationFactory factory) {
    try (TraceStream reader = TraceSource.file(FORGETS).open()) {
      return factory.start(reader.header(), reader.next());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** One in a state in which an actor is due. */
  public static ExplorableSystem eventful() {
    try (TraceStream reader = TraceSource.file(MOVES).open()) {
      ExplorableSystem system = new MigrationFactory().start(reader.header(), reader.next());
      while (reader.hasNext()) {
        TraceState state = reader.next();
        if (state.action().equals("MigrateActors")) {
          return system;
        }
        system.perform(state.action(), state.params());
      }
      throw new IllegalStateException(MOVES + " moves no actor");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
