package dev.rollcall.store.fdb;

import static dev.rollcall.store.StoreFixture.A;
import static dev.rollcall.store.StoreFixture.ONE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.apple.foundationdb.Database;
import com.apple.foundationdb.DatabaseOptions;
import com.apple.foundationdb.FDB;
import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.Transaction;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a member with each default transaction option that an application's {@link Database} can carry. */
class FdbDatabaseOptionsTest {
  /** The setters of {@link DatabaseOptions}, each with a harsh value if it takes one. */
  private static final List<Option> OPTIONS = List.of(
      // The store overrides these.
      new Option("setSnapshotRywDisable"),
      new Option("setTransactionSizeLimit", 32L),
      new Option("setTransactionTimeout", 250L),
      new Option("setTransactionRetryLimit", 0L),
      // The store works with these.
      new Option("setSnapshotRywEnable"),
      new Option("setTransactionAutomaticIdempotency"),
      new Option("setTransactionBypassUnreadable"),
      new Option("setTransactionIncludePortInAddress"),
      new Option("setTransactionLoggingMaxFieldLength", 1L),
      new Option("setTransactionMaxRetryDelay", 0L),
      new Option("setTransactionReportConflictingKeys"),
      new Option("setTransactionUsedDuringCommitProtectionDisable"),
      // The client can neither report nor undo this one. It allows stale reads only if a server's clock misbehaves.
      new Option("setTransactionCausalReadRisky"));
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final byte[] LOCK_KEY = "\377\377/management/db_locked".getBytes(ISO_8859_1);

  private final List<Client> clients = new ArrayList<>();

  private record Option(String setter, Object... arguments) {}

  private record Client(Option option, Database database, FdbStore store, ClusterMember member) {}

  private static Stream<Method> setters() {
    return Stream.of(DatabaseOptions.class.getMethods())
        .filter(method -> method.getName().matches("set(Transaction|Snapshot).*"));
  }

  @Test
  void the_table_has_every_default_transaction_option() {
    assertThat(OPTIONS).map(Option::setter)
        .containsExactlyInAnyOrderElementsOf(setters().map(Method::getName).toList());
  }

  @Test
  @Tag("realtime")
  void with_each_option_a_member_recovers_from_a_pause_a_database_lock_and_a_restart(@TempDir Path directory)
      throws Exception {
    try (FdbServer server = FdbServer.orNotRun("FdbDatabaseOptionsTest", directory); Database operator = open(server)) {
      try {
        for (Option option : OPTIONS) {
          assertThatCode(() -> clients.add(connect(server, option))).as(option.setter).doesNotThrowAnyException();
        }
        each("without a fault", FdbDatabaseOptionsTest::works);

        pauseDuringCommits(server);
        each("after a pause", FdbDatabaseOptionsTest::works);

        setLocked(operator, true);
        Thread.sleep(StoreLimits.SPECULATION_AGE.plusSeconds(1).toMillis());
        each("while locked", FdbDatabaseOptionsTest::reportsTheLock);
        setLocked(operator, false);
        each("after a lock", FdbDatabaseOptionsTest::works);
        assertThat(server.output()).doesNotContain("Assertion");

        server.kill();
        clients.forEach(FdbDatabaseOptionsTest::requireBarrier);
        server.start();
        each("after a restart", FdbDatabaseOptionsTest::works);
        assertThat(server.output()).doesNotContain("Assertion");
      } finally {
        for (Client client : clients) {
          client.member.close();
          client.store.close();
          client.database.close();
        }
      }
    }
  }

  private static Database open(FdbServer server) {
    return FDB.selectAPIVersion(730).open(server.clusterFile().toString());
  }

  private static Client connect(FdbServer server, Option option) throws ReflectiveOperationException {
    Database database = open(server);
    setters().filter(method -> method.getName().equals(option.setter)).findAny().orElseThrow()
        .invoke(database.options(), option.arguments);
    FdbStore store = FdbStore.open(database, FdbOptions.DEFAULT.withDirectory(option.setter).withTimeout(TIMEOUT));
    ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store).journal(Duration.ofHours(1))
        .actorFactory((actor, fence) -> () -> {}).warmUp(false).start();
    member.join();
    return new Client(option, database, store, member);
  }

  private void each(String when, ThrowingConsumer<Client> check) {
    clients.forEach(client -> assertThatCode(() -> check.accept(client)).as("%s %s", client.option.setter, when)
        .doesNotThrowAnyException());
  }

  private static void works(Client client) throws Exception {
    client.store.run(transaction -> transaction.clear(A));
    await("the member is a healthy primary")
        .until(() -> client.member.isPrimary() && client.member.health().isHealthy());
    CompletableFuture<Void> watch = client.store.call(transaction -> transaction.watch(A));
    Bytes large = Bytes.of(new byte[StoreLimits.VALUE_BYTES]);
    try (ClusterLock.Held held = client.member.lock("invoices").acquire(TIMEOUT)) {
      client.store.run(transaction -> {
        held.fence().check(transaction);
        transaction.set(A, large);
        assertThat(transaction.snapshot().get(A)).isEqualTo(large);
      });
    }
    watch.get(1, MINUTES);
    client.member.actors().activate(ActorId.of("shard")).get(1, MINUTES);
    client.member.actors().deactivate(ActorId.of("shard")).get(1, MINUTES);
  }

  /** Makes a commit of each client time out, and keeps the server paused until their read versions have expired. */
  private void pauseDuringCommits(FdbServer server) throws Exception {
    List<Transaction> open = clients.stream().map(client -> client.store.begin(Duration.ofSeconds(6))).toList();
    Thread.sleep(500); // Longer than the default timeout in the table.
    for (Transaction transaction : open) {
      transaction.get(A);
      transaction.set(A, ONE);
    }
    server.freeze();
    assertThat(open).map(each -> CompletableFuture.supplyAsync(each::tryCommit, task -> new Thread(task).start()))
        .map(outcome -> outcome.get(1, MINUTES)).containsOnly(CommitOutcome.Unknown.INSTANCE);
    server.thaw();
  }

  private static void reportsTheLock(Client client) {
    assertThatThrownBy(() -> {
      try (Transaction transaction = client.store.beginSpeculative(TIMEOUT).orElseThrow()) {
        transaction.get(A);
      }
    }).hasMessageContaining("(1038)");
    requireBarrier(client);
    assertThatThrownBy(client.store::begin).hasMessageContaining("(1038)");
  }

  private static void requireBarrier(Client client) {
    client.store.pending().add(client.store.pending().newMark());
  }

  static void setLocked(Database operator, boolean isLocked) {
    operator.run(transaction -> {
      transaction.options().setSpecialKeySpaceEnableWrites();
      transaction.options().setLockAware();
      if (isLocked) {
        transaction.set(LOCK_KEY, "1".repeat(32).getBytes(ISO_8859_1));
      } else {
        transaction.clear(LOCK_KEY);
      }
      return null;
    });
  }
}
