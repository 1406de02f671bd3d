package dev.rollcall.tools.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.FDB;
import com.apple.foundationdb.Transaction;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbServer;
import dev.rollcall.store.fdb.FdbStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A private FoundationDB of three processes, with a client that does not go through Rollcall. */
final class ReplicatedDatabase implements AutoCloseable {
  static final Bytes PREFIX = Bytes.utf8("rollcall/");

  private static final byte[] PROBE = "probe".getBytes(ISO_8859_1);
  private static final byte[] LOCK = "\377\377/management/db_locked".getBytes(ISO_8859_1);
  private static final byte[] LOCK_ID = "0123456789abcdef0123456789abcdef".getBytes(ISO_8859_1);
  private static final byte[] STATUS = "\377\377/status/json".getBytes(ISO_8859_1);
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final List<FdbServer> servers;
  private final Store store;
  private final Database client;

  /** Starts the database, or skips the named test if there is no fdbserver. */
  ReplicatedDatabase(String test, Path directory) throws IOException, InterruptedException {
    servers = FdbServer.replicatedOrNotRun(test, directory);
    // The store comes first, so that it starts the process's client as in the other tests.
    store = FdbStore.open(options(clusterFile()).withTimeout(PATIENCE));
    client = FDB.instance().open(clusterFile().toString());
    client.options().setTransactionTimeout(PATIENCE.toMillis());
  }

  static FdbOptions options(Path clusterFile) {
    return FdbOptions.DEFAULT.withClusterFile(clusterFile).withPrefix(PREFIX);
  }

  Path clusterFile() {
    return servers.get(0).clusterFile();
  }

  List<FdbServer> servers() {
    return servers;
  }

  Store store() {
    return store;
  }

  /** Returns whether a plain transaction can read and commit. */
  boolean commits() {
    try (Transaction transaction = client.createTransaction()) {
      transaction.options().setTimeout(2000);
      transaction.get(PROBE).join();
      transaction.set(PROBE, PROBE);
      transaction.commit().join();
      return true;
    } catch (CompletionException e) {
      return false;
    }
  }

  /** Locks or unlocks the database. The {@code unlock} command of fdbcli would need a terminal. */
  void setLocked(boolean isLocked) {
    client.run(transaction -> {
      transaction.options().setSpecialKeySpaceEnableWrites();
      transaction.options().setLockAware();
      if (isLocked) {
        transaction.set(LOCK, LOCK_ID);
      } else {
        transaction.clear(LOCK);
      }
      return null;
    });
  }

  /** Returns whether the database reports that it would stay available without any one server. */
  boolean toleratesAFailure() {
    JsonNode status = new ObjectMapper().readTree(client.<byte[]>read(transaction -> transaction.get(STATUS).join()));
    return status.at("/cluster/fault_tolerance/max_zone_failures_without_losing_availability").asInt(0) > 0;
  }

  @Override
  public void close() {
    servers.forEach(FdbServer::close);
    client.close();
    store.close();
  }
}
