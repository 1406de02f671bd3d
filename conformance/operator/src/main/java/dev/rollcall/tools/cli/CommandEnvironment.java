package dev.rollcall.tools.cli;

import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;

/**
 * The world outside of this process, as commands on real clusters use it. Immutable.
 *
 * @param stores how they open a store
 * @param clock how time passes
 * @param operator who is asked
 * @param signals by which it is asked to end
 */
public record CommandEnvironment(StoreOpener stores, CommandClock clock, Operator operator, Signals signals) {
  public static final CommandEnvironment REAL =
      new CommandEnvironment(StoreOpener.FOUNDATION_DB, CommandClock.REAL, Operator.REAL, Signals.REAL);

  @FunctionalInterface
  public interface StoreOpener {
    /** The store of a real cluster. */
    StoreOpener FOUNDATION_DB = options -> {
      try {
        return FdbStore.open(options);
      } catch (IllegalArgumentException | IllegalStateException e) {
        throw new BadInputException(e.getMessage());
      }
    };

    /**
     * Returns the store at this place, to be closed by the caller.
     *
     * @throws BadInputException if it cannot be opened
     * @throws dev.rollcall.store.StoreUnavailableException if it does not answer
     */
    Store open(FdbOptions options);
  }
}
