package dev.rollcall.tools.cli;

import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The external dependencies (store, clock, terminal, signals, environment variables) of the commands. Tests replace
 * these dependencies. Immutable.
 */
public record CommandEnvironment(StoreOpener stores, CommandClock clock, Operator operator, Signals signals,
    Map<String, String> variables) {
  public static final CommandEnvironment REAL =
      new CommandEnvironment(StoreOpener.FOUNDATION_DB, CommandClock.REAL, Operator.REAL, Signals.REAL,
          System.getenv());

  @FunctionalInterface
  public interface StoreOpener {
    StoreOpener FOUNDATION_DB = new StoreOpener() {
      @Override
      public Store open(FdbOptions options) {
        return connect(() -> FdbStore.open(options));
      }

      @Override
      public StoreDiagnosis diagnosis(FdbOptions options) {
        return connect(() -> new FdbDiagnosis(options));
      }

      private <T> T connect(Supplier<T> client) {
        try {
          return client.get();
        } catch (IllegalArgumentException | IllegalStateException e) {
          throw new BadInputException(e.getMessage());
        }
      }
    };

    /**
     * Opens a store, which the caller must close.
     *
     * @throws BadInputException if the options are invalid or the store cannot be opened
     * @throws dev.rollcall.store.StoreUnavailableException if the store is unavailable
     */
    Store open(FdbOptions options);

    /**
     * Starts to observe the connection of a store. Call this before opening the store, and close the result last.
     *
     * @throws BadInputException if the options are invalid or the client is missing
     */
    default StoreDiagnosis diagnosis(FdbOptions options) {
      return StoreDiagnosis.NONE;
    }
  }
}
