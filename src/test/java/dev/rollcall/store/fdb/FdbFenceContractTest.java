package dev.rollcall.store.fdb;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import com.apple.foundationdb.Transaction;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.runtime.FenceContract;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Runs the contract of fences on a live FoundationDB cluster, also in the application's own transactions. */
@FdbCluster.Needed
@Tag("slow")
class FdbFenceContractTest extends FenceContract {
  private final ExecutorService oneThread = Executors.newSingleThreadExecutor();
  private Bytes prefix;
  private Database database;
  private FdbStore owning;
  private FdbStore borrowing;

  @BeforeEach
  void open() {
    prefix = FdbCluster.freshPrefix();
    owning = FdbStore.open(FdbCluster.at(prefix));
    database = FDB.selectAPIVersion(730).open(FdbCluster.file().toString());
    borrowing = FdbStore.open(database, FdbOptions.DEFAULT.withPrefix(prefix));
  }

  @AfterEach
  void close() {
    borrowing.close();
    database.close();
    owning.close();
    oneThread.shutdown();
  }

  @Override
  protected Store store() {
    return owning;
  }

  @Override
  protected Stream<Route> routes() {
    return Stream.concat(super.routes(), Stream.of(new Route("callFenced", callFenced(owning)),
        new Route("callFenced on a borrowed Database", callFenced(borrowing)),
        new Route("within Database.run", unwrapping(this::inDatabaseRun)),
        new Route("checkAsync in Database.runAsync", unwrapping(this::inDatabaseRunAsync))));
  }

  private FencedWrite callFenced(FdbStore store) {
    return (fence, afterCheck, value) -> store.callFenced(fence::check, checked -> write(checked, afterCheck, value));
  }

  private void inDatabaseRun(Fence fence, Runnable afterCheck, Bytes value) {
    database.run(transaction -> {
      fence.check(borrowing.within(transaction));
      return write(transaction, afterCheck, value);
    });
  }

  /** The check runs on the executor's only thread, where a blocking read would never complete. */
  private void inDatabaseRunAsync(Fence fence, Runnable afterCheck, Bytes value) {
    database.runAsync(transaction -> transaction.getReadVersion()
        .thenComposeAsync(version -> borrowing.checkAsync(fence::check, transaction), oneThread)
        .thenApply(checked -> write(transaction, afterCheck, value)), oneThread).orTimeout(1, TimeUnit.MINUTES).join();
  }

  private static FencedWrite unwrapping(FencedWrite write) {
    return (fence, afterCheck, value) -> {
      try {
        write.run(fence, afterCheck, value);
      } catch (CompletionException e) {
        throw e.getCause() instanceof StaleFenceException stale ? stale : e;
      }
    };
  }

  private Bytes write(Transaction transaction, Runnable afterCheck, Bytes value) {
    afterCheck.run();
    transaction.set(new KeyPrefix(prefix.toByteArray()).in(LEDGER), value.toByteArray());
    return value;
  }
}
