package dev.rollcall.tools.operate;

import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.StoreDiagnosis;
import java.util.List;

/** Adds a fixed diagnosis to the stores of a test. */
record DiagnosedStores(CommandEnvironment.StoreOpener stores) implements CommandEnvironment.StoreOpener {
  static final String FINDING = "The test has stopped the store.";

  @Override
  public Store open(FdbOptions options) {
    return stores.open(options);
  }

  @Override
  public StoreDiagnosis diagnosis(FdbOptions options) {
    return () -> List.of(FINDING);
  }
}
