package dev.rollcall.example;

import com.apple.foundationdb.Database;
import dev.rollcall.Fence;
import dev.rollcall.store.fdb.FdbStore;
import java.util.concurrent.CompletableFuture;

/** An application's settings in FoundationDB, which only the current primary changes. */
record AsyncSettings(Database database, FdbStore membership) {

  CompletableFuture<Void> set(Fence fence, byte[] key, byte[] value) {
    return database.runAsync(
        transaction -> membership.checkAsync(fence::check, transaction).thenRun(() -> transaction.set(key, value)));
  }
}
