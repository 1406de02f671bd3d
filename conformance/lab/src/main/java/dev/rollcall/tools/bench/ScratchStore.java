package dev.rollcall.tools.bench;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.cli.StoreDiagnosis;
import dev.rollcall.tools.scratch.EmptiedStore;
import dev.rollcall.tools.verify.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Function;

/** A private key space for one benchmark, which is cleared on close. */
record ScratchStore(String name, EmptiedStore store) implements AutoCloseable {
  /** The body of a command. Returns the exit code. */
  interface CommandBody {
    int run(ScratchStore scratch) throws IOException;
  }

  /** Runs a command on the store that the options select. An unavailable store is reported as bad input. */
  static int use(StoreOptions options, CommandBody body) throws IOException {
    try (StoreDiagnosis diagnosis = options.diagnosis()) {
      return diagnosis.explaining("", () -> {
        try (ScratchStore scratch = options.clusterFile().map(ScratchStore::fdb).orElseGet(ScratchStore::embedded)) {
          diagnosis.storeAnswered();
          return body.run(scratch);
        }
      });
    }
  }

  static ScratchStore embedded() {
    return new ScratchStore("the embedded store", new EmptiedStore(new MemoryStore(), "they are gone with it"));
  }

  private static ScratchStore fdb(Path clusterFile) {
    String prefix = "rollcall-load/" + UUID.randomUUID() + "/";
    FdbStore fdb = FdbStore.open(FdbOptions.DEFAULT.withClusterFile(clusterFile).withPrefix(Bytes.utf8(prefix)));
    EmptiedStore.requireReachable(fdb);
    return new ScratchStore("FoundationDB, prefix " + prefix, new EmptiedStore(fdb, "they are left below " + prefix));
  }

  <R> R runAndClear(Function<Store, R> measurement) {
    R result = measurement.apply(store);
    store.clear();
    return result;
  }

  @Override
  public void close() {
    store.close();
  }
}
