package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.doctor.Eviction;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import dev.rollcall.tools.cli.CommandClock;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Operator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@code node} command on an embedded store, in real time with short timeouts. */
@Tag("realtime")
class NodeCommandTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final Keys KEYS = new Keys("orders");
  private static final String TIMES = " --lease 500ms --failure-timeout 800ms";
  private static final MembershipConfig CONFIG = MembershipConfig.builder()
      .leaseDuration(Duration.ofMillis(500)).failureTimeout(Duration.ofMillis(800)).build();

  private final ConditionFactory polling = await().pollInterval(Duration.ofMillis(20));
  private final MemoryStore shared = new MemoryStore();
  private final List<FdbOptions> opened = new ArrayList<>();
  private final CompletableFuture<Runnable> signal = new CompletableFuture<>();
  private final StoreLink network = new StoreLink(shared);
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  @TempDir
  private Path temp;

  private CommandEnvironment.StoreOpener stores = this::open;

  private Store open(FdbOptions location) {
    opened.add(location);
    return new StoreLink(network);
  }

  private CommandRun run(String options) {
    CommandEnvironment environment =
        new CommandEnvironment(stores, CommandClock.REAL, Operator.REAL, signal::complete, Map.of());
    return CommandRun.of(environment, output, ("node --cluster orders " + options).split(" "));
  }

  private CompletableFuture<CommandRun> start(String options) {
    CompletableFuture<CommandRun> run = new CompletableFuture<>();
    new Thread(() -> run.complete(run("--id n1 --address host:1" + TIMES + options)), "node").start();
    return run;
  }

  private NodeState state() {
    NodeRecord record = new Registry(shared.snapshot(), KEYS).record(N1);
    return record == null ? NodeState.LEFT : record.state();
  }

  /** Waits for printed events, which can lag behind the change in the store. */
  private void awaitOutput(String... parts) {
    polling.until(() -> Stream.of(parts).allMatch(output.toString(StandardCharsets.UTF_8)::contains));
  }

  @Test
  void an_evicted_node_leaves_and_exits() throws Exception {
    CompletableFuture<CommandRun> run = start(" --actors cart");
    polling.until(() -> state() == NodeState.ACTIVE);
    assertThat(Eviction.ask(shared, KEYS.cluster(), N1, 2)).isTrue();
    CommandRun ended = run.get();
    assertThat(ended.exit()).isZero();
    assertThat(ended.out()).contains(" event=evicted node=n1\n", " event=leaving node=n1\n", " event=gone node=n1\n");
  }

  @Test
  void the_node_command_joins_the_cluster_and_prints_events_until_a_signal_makes_it_leave() throws Exception {
    CompletableFuture<CommandRun> run = start(" --actors cart,till --journal");
    polling.until(() -> state() == NodeState.ACTIVE && shared.snapshot().get(
        KEYS.actors().placement(ActorId.of("till"))) != null);
    awaitOutput("event=activated node=n1 actor=cart", "event=activated node=n1 actor=till", "event=primary-elected",
        "healthy=true state=Active lease=holds");
    signal.get().run();
    CommandRun ended = run.get();
    assertThat(ended.err()).isEmpty();
    assertThat(ended.exit()).isZero();
    assertThat(ended.out().lines()).allMatch(line -> line.matches(
        "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{3})?Z event=[a-z-]+ node=n1"
            + "( [a-zA-Z]+=(\"[^\"]*\"|[^ \"]+))*"));
    assertThat(ended.out()).contains(" event=started node=n1 cluster=orders address=host:1 pid=",
        " event=view node=n1 number=1 members=n1\n", " event=primary-elected node=n1 who=n1 term=1\n",
        " event=health node=n1 healthy=true state=Active lease=holds store=reachable waiting=\"\" complaints=\"\"\n",
        " event=activated node=n1 actor=cart epoch=1\n", " event=leaving node=n1\n",
        " event=deactivated node=n1 actor=till epoch=1\n", " event=gone node=n1\n");
    assertThat(state()).isEqualTo(NodeState.LEFT);
    assertThat(shared.snapshot().getRange(KEYS.journalRange())).isNotEmpty();
    assertThat(opened).allMatch(place -> place.equals(FdbOptions.DEFAULT.withDirectory("rollcall")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_node_is_a_host_only_if_it_is_given_actors(boolean hasActors) throws Exception {
    CompletableFuture<CommandRun> run = start(hasActors ? " --actors cart" : "");
    polling.until(() -> state() == NodeState.ACTIVE);

    boolean isHost = new StatusReader(shared, KEYS.cluster()).read().orElseThrow().takers().contains(N1);

    signal.get().run();
    assertThat(run.get().exit()).isZero();
    assertThat(isHost).isEqualTo(hasActors);
  }

  @Test
  void a_node_that_waits_for_the_store_prints_the_diagnosis_once() throws Exception {
    stores = new DiagnosedStores(stores);
    network.cutOff();
    CompletableFuture<CommandRun> run = start(" --leave-timeout 1s");
    awaitOutput("store=unreachable");
    signal.get().run();
    assertThat(run.get().err().lines()).containsExactly(DiagnosedStores.FINDING);
  }

  @Test
  void a_second_signal_stops_the_node_without_leaving() throws Exception {
    CompletableFuture<CommandRun> run = start("");
    polling.until(() -> state() == NodeState.ACTIVE);
    // Disconnect the node so that it cannot leave before the second signal.
    network.cutOff();
    signal.get().run();
    signal.get().run();
    CommandRun ended = run.get();
    assertThat(ended.exit()).isEqualTo(1);
    assertThat(ended.out()).contains(" event=ended-without-leaving node=n1 reason=\"asked a second time\"\n");
    assertThat(state()).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void a_node_that_cannot_leave_exits_after_the_leave_timeout() throws Exception {
    CompletableFuture<CommandRun> run = start(" --leave-timeout 1s");
    polling.until(() -> state() == NodeState.ACTIVE);
    network.cutOff();
    signal.get().run();
    CommandRun ended = run.get();
    assertThat(ended.exit()).isEqualTo(1);
    assertThat(ended.out()).contains("reason=\"leaving took longer than 1 s\"\n");
  }

  @Test
  void a_node_reports_a_store_outage_and_recovers() throws Exception {
    CompletableFuture<CommandRun> run = start("");
    polling.until(() -> state() == NodeState.ACTIVE);
    awaitOutput("healthy=true state=Active lease=holds");
    network.cutOff();
    TimeUnit.SECONDS.sleep(2);
    awaitOutput("event=lease-lost", "lease=over store=unreachable");
    network.heal();
    long counter = new Registry(shared.snapshot(), KEYS).heartbeat(N1).orElseThrow().counter();
    polling.until(() -> new Registry(shared.snapshot(), KEYS).heartbeat(N1).orElseThrow().counter() > counter + 8);
    awaitOutput("event=lease-regained");
    signal.get().run();
    assertThat(run.get().out()).contains(" event=lease-lost node=n1\n", " lease=over store=unreachable ",
        " event=lease-regained node=n1\n", " event=gone node=n1\n");
  }

  @Test
  void a_node_refuses_to_start_if_a_live_process_has_its_id() {
    MembershipConfig config = MembershipConfig.DEFAULT;
    try (ClusterMember other =
        ClusterMember.builder("orders", N1, shared).config(config).address("elsewhere:2").start()) {
      other.join().join();
      CommandRun run = run("--id n1 --address host:1");
      assertThat(run.exit()).isEqualTo(2);
      assertThat(run.err()).isEqualTo("error: another live process is node n1 of cluster orders: incarnation 2, "
          + "address elsewhere:2. Make it leave, or stop it, or give this one another --id\n");
      assertThat(run.out()).contains(" event=waiting node=n1 reason=\"the record of an earlier process\" incarnation=2 "
          + "state=Active address=elsewhere:2\n");
      assertThat(other.state()).isEqualTo(NodeState.ACTIVE);
    }
  }

  @Test
  void a_node_waits_and_then_takes_over_the_id_of_a_dead_process() throws Exception {
    ClusterMember dead = ClusterMember.builder("orders", N1, shared).config(CONFIG).address("old:1")
        .leaveOnClose(Duration.ZERO).start();
    dead.join().join();
    dead.close();
    CompletableFuture<CommandRun> run = start("");
    polling.until(() -> state() == NodeState.ACTIVE
        && new Registry(shared.snapshot(), KEYS).record(N1).address().equals("host:1"));
    awaitOutput("event=joined");
    signal.get().run();
    assertThat(run.get().exit()).isZero();
    assertThat(run.get().out()).contains(" event=waiting node=n1 ", " event=joined node=n1 who=n1 ");
  }

  @Test
  void the_node_command_exits_with_code_1_when_another_process_takes_over_its_node_id() throws Exception {
    CompletableFuture<CommandRun> run = start("");
    polling.until(() -> state() == NodeState.ACTIVE);
    network.cutOff();
    try (ClusterMember next = ClusterMember.builder("orders", N1, shared).config(CONFIG).start()) {
      next.join().join();
      network.heal();
      assertThat(run.get().exit()).isEqualTo(1);
    }
    assertThat(run.get().out()).contains(" event=superseded node=n1\n");
  }

  @Test
  void a_node_listens_for_probes_on_its_published_port() throws Exception {
    Path secret = Files.write(temp.resolve("secret"), new byte[32]);
    int port = freePort();
    CompletableFuture<CommandRun> run =
        start(" --probe-port " + port + " --probe-secret-file " + secret);
    polling.until(() -> state() == NodeState.ACTIVE);
    assertThat(new Registry(shared.snapshot(), KEYS).record(N1).address()).isEqualTo("host:" + port);
    new Socket("localhost", port).close();
    signal.get().run();
    assertThat(run.get().exit()).isZero();
  }

  @Test
  void a_damaged_format_key_is_reported_without_a_stack_trace() {
    try (Transaction transaction = shared.begin()) {
      transaction.set(KEYS.format(), Bytes.utf8("what is this?"));
      transaction.tryCommit();
    }
    CommandRun run = run("--id n1 --address host:1");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: ").doesNotContain("\tat ");
  }

  @Test
  void a_store_that_is_unavailable_at_startup_is_reported() {
    network.cutOff();
    CommandRun run = CommandRun.of(new CommandEnvironment(place -> {
      throw StoreUnavailableException.withoutStackTrace("nobody answers");
    }, CommandClock.REAL, Operator.REAL, heard -> {}, Map.of()), "node", "--cluster", "orders", "--id", "n1",
        "--address", "host:1");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).isEqualTo("error: the store cannot be reached: nobody answers; the node has stopped\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--address host", "--address host:99999", "--id a/b", "--votes 2 --successors 1",
      "--probe-port 7001", "--probe-secret-file nowhere", "--actors a//,b", "--lease 20s --failure-timeout 15s",
      "--join-awaits-probes"})
  void the_error_for_an_invalid_option_names_the_option(String options) throws IOException {
    String rest = options.startsWith("--id") ? "--address host:1 " : options.startsWith("--address") ? "--id n1 "
        : "--id n1 --address host:1 ";
    CommandRun run = run(rest + options);
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: ").contains(options.split(" ")[0]).doesNotContain("\tat ");
    assertThat(state()).isEqualTo(NodeState.LEFT);
  }

  private ClusterMember peer(MembershipConfig.Builder config) {
    ClusterMember peer = ClusterMember.builder("orders", NodeId.of("n2"), shared)
        .config(config.leaseDuration(Duration.ofMinutes(1)).build()).start();
    peer.join().join();
    return peer;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_node_adopts_the_recorded_settings_but_keeps_its_own_lease(boolean startsInAnOutage) throws Exception {
    try (ClusterMember peer = peer(MembershipConfig.builder().votes(5).maxDrift(0.8))) {
      if (startsInAnOutage) {
        network.cutOff();
      }
      CompletableFuture<CommandRun> run = CompletableFuture.supplyAsync(() -> run("--id n1 --address host:1"));
      awaitOutput("event=started");
      network.heal();
      polling.until(() -> run.isDone() || state() == NodeState.ACTIVE);
      Registry registry = new Registry(shared.snapshot(), KEYS);
      signal.get().run();
      assertThat(run.get().exit()).as(run.get().err()).isZero();
      assertThat(registry.record(N1).settings()).isEqualTo(registry.record(peer.node()).settings());
      assertThat(registry.record(N1).leaseDuration()).contains(MembershipConfig.DEFAULT.leaseDuration());
    }
  }

  @Test
  void a_given_setting_overrides_the_recorded_one_even_if_it_is_the_default() {
    try (ClusterMember peer = peer(MembershipConfig.builder().votes(2))) {
      CommandRun run = run("--id n1 --address host:1 --votes 1 --lease 20s");
      assertThat(run.exit()).isEqualTo(2);
      assertThat(run.err()).contains("votes 1", "votes 2", peer.node().value());
    }
  }

  @Test
  void a_node_that_awaits_probes_does_not_join_a_peer_that_sends_none() throws Exception {
    Path secret = Files.write(temp.resolve("secret"), new byte[32]);
    try (ClusterMember peer = peer(MembershipConfig.builder())) {
      CompletableFuture<CommandRun> run =
          start(" --join-awaits-probes --probe-port " + freePort() + " --probe-secret-file " + secret);
      polling.until(() -> state() == NodeState.ACTIVE || output.toString(StandardCharsets.UTF_8).contains("'host:"));
      signal.get().run();
      assertThat(run.get().out()).contains("state=Joining").doesNotContain("event=joined");
      assertThat(peer.view().contains(N1)).isFalse();
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0)) {
      return free.getLocalPort();
    }
  }
}
