package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.apple.foundationdb.tuple.Tuple;
import dev.rollcall.NodeId;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import dev.rollcall.store.memory.MemoryStore;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Checks that three members share the work, and that the survivors take over when one stops. */
@Timeout(180)
class ServiceTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  /** Runs all members in this process on the embedded store, so it needs no FoundationDB. */
  @Test
  void the_other_members_take_over_when_the_leader_shuts_down() throws Exception {
    Store store = new MemoryStore();
    Map<Integer, Service> members = new HashMap<>();
    for (String node : List.of("n1", "n2", "n3")) {
      Service member = new Service(store, Map.of("NODE", node, "PORT", "0", "LEASE", "PT1S"));
      members.put(member.port(), member);
    }
    int leader = awaitLeader(members.keySet());
    String first = report(store);
    members.remove(leader).close();
    awaitLeader(members.keySet());
    // Poll, because the shards' checkpoints and the leader's report are written only once a second.
    for (long began = System.nanoTime(); !isLater(report(store), first); Thread.sleep(100)) {
      assertTrue(System.nanoTime() - began < MINUTE, "after a minute, the report is: " + report(store));
    }
    members.values().forEach(Service::close);
  }

  @Test
  void an_unknown_shard_is_not_served_by_one_whose_name_is_its_prefix() throws Exception {
    try (Service service = new Service(new MemoryStore(), Map.of("NODE", "n1", "PORT", "0"))) {
      awaitLeader(Set.of(service.port()));
      String answer = get(service.port(), "/shards/shard-12");
      assertTrue(answer.startsWith("/shards/shard-12: 404"), answer);
    }
  }

  private static String report(Store store) {
    Bytes report = store.call(transaction -> transaction.get(Bytes.utf8("orders/report")));
    return report == null ? "0 rounds, says leader 0" : report.toUtf8();
  }

  /** Returns whether the first report has both a higher total and a later leader than the second. */
  private static boolean isLater(String report, String other) {
    String[] words = report.split(" ");
    String[] others = other.split(" ");
    return Long.parseLong(words[0]) > Long.parseLong(others[0]) && Long.parseLong(words[4]) > Long.parseLong(others[4]);
  }

  @Test
  @EnabledIfEnvironmentVariable(named = "FDB_CLUSTER_FILE", matches = ".+", disabledReason = "there is no FoundationDB")
  void the_surviving_process_takes_over_after_one_peer_is_killed_and_the_other_shuts_down() throws Exception {
    String cluster = "test-" + UUID.randomUUID();
    Map<Integer, Process> processes = new HashMap<>();
    try (Store store = FdbStore.open(FdbOptions.DEFAULT)) {
      try {
        for (int i = 0; i < 3; i++) {
          int port = freePort();
          processes.put(port,
              start(Map.of("CLUSTER", cluster, "NODE", "n" + port, "PORT", "" + port, "LEASE", "PT3S")));
        }
        processes.remove(awaitLeader(processes.keySet())).destroyForcibly().waitFor(); // SIGKILL

        int leader = awaitLeader(processes.keySet());
        Process stopped = processes.remove(leader);
        stopped.destroy(); // SIGTERM
        assertEquals(128 + 15, stopped.waitFor());
        ClusterStatus status = new StatusReader(store, cluster).read().orElseThrow();
        assertTrue(status.node(NodeId.of("n" + leader)).isEmpty(), "it has left");
        awaitLeader(processes.keySet());
      } finally {
        for (Process process : processes.values()) {
          process.destroyForcibly().waitFor();
        }
        store.run(transaction -> { // Removes what the members and their work have written.
          transaction.clearRange(KeyRange.prefix(Bytes.of(Tuple.from("cluster", cluster).pack())));
          transaction.clearRange(KeyRange.prefix(Bytes.utf8(cluster + "/")));
        });
      }
    }
  }

  private static Process start(Map<String, String> environment) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder = new ProcessBuilder(java, "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow", "-cp", System.getProperty("java.class.path"), "example.Service")
        .inheritIO();
    builder.environment().remove("ADDRESS"); // The only setting that the test leaves at its default.
    builder.environment().putAll(environment);
    return builder.start();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  /**
   * Waits until the members at these ports are ready and run all eight shards. There must be exactly one primary, one
   * report writer and one server for shard-0.
   *
   * @return the port of the report writer
   */
  private static int awaitLeader(Set<Integer> ports) throws Exception {
    Map<String, Integer> awaited = Map.of("/live: 200", ports.size(), "/ready: 200", ports.size(),
        "shard-\\d[,\\]]", 8, "rollcall_member_primary\\{.*} 1\\.0", 1, "writes the reports: true", 1,
        "/shards/shard-0: 200\n\\d+ rounds", 1, "/shards/shard-0: 503", ports.size() - 1);
    String all = "";
    for (long began = System.nanoTime(); System.nanoTime() - began < MINUTE; Thread.sleep(100)) {
      int leader = 0;
      all = "";
      for (int port : ports) {
        String status = get(port, "/status");
        leader = status.contains("writes the reports: true") ? port : leader;
        all += status + get(port, "/live") + get(port, "/ready") + get(port, "/metrics");
        all += get(port, "/shards/shard-0");
      }
      String answers = all;
      if (awaited.entrySet().stream()
          .allMatch(each -> Pattern.compile(each.getKey()).matcher(answers).results().count() == each.getValue())) {
        return leader;
      }
    }
    return fail("after a minute, not all work is done:\n" + all);
  }

  private static String get(int port, String path) throws InterruptedException {
    try {
      URI uri = URI.create("http://localhost:" + port + path);
      HttpResponse<String> answer = HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
      return path + ": " + answer.statusCode() + "\n" + answer.body();
    } catch (IOException e) {
      return path + ": " + e + "\n"; // The process has not opened its port yet.
    }
  }
}
