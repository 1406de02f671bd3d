package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.Distributed.ClusterException;
import dev.rollcall.conformance.tlc.Distributed.ClusterListener;
import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Distributed.WorkerRun;
import dev.rollcall.conformance.tlc.LocalWorkers.LocalWorkerMain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the startup, loss and shutdown of worker processes, and the resulting error messages. */
@Tag("slow")
class WorkerProcessesTest {
  /** The number of server polls, about 50 ms apart, before a fault is injected. */
  private static final int POLLS = 4;

  private final TlcCluster cluster = TlcCluster.ofProcesses();
  private final Socket reserved = new Socket();

  /** Binds a port without listening, so that connections fail and no other process can take the port. */
  private int refusingPort() throws IOException {
    reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return reserved.getLocalPort();
  }

  @AfterEach
  void releasePort() throws IOException {
    reserved.close();
  }

  /** Finds workers by their JVM options, because the JDK cuts the main class off a long command line. */
  private static List<ProcessHandle> workers() {
    return ProcessHandle.current().children()
        .filter(child -> child.info().commandLine().orElse("").contains("-Xmx1g -XX:+UseSerialGC"))
        .toList();
  }

  @AfterEach
  void assertNoWorkerRemains() {
    assertThat(workers()).isEmpty();
  }

  /** Checks the Grid model, which takes seconds, and injects a fault about 200 ms after both workers have joined. */
  private CheckResult checkGrid(Consumer<List<ProcessHandle>> fault, Duration patience) {
    AtomicInteger polls = new AtomicInteger();
    TlcRun run = Specs.run("Grid", "Grid").withCancellation(() -> {
      if (cluster.joined.size() == 2 && polls.incrementAndGet() == POLLS) {
        fault.accept(workers());
      }
      return false;
    });
    CheckResult result = Distributed.check(cluster.of(run).withPatience(patience));
    assertThat(polls).as("the run was over too soon").hasValueGreaterThanOrEqualTo(POLLS);
    return result;
  }

  private void assertGridCounts(CheckResult result) {
    assertThat(result.outcome()).as(result.rawOutput()).isEqualTo(new Outcome.Passed());
    assertThat(result.stats().distinct()).isEqualTo(151 * 151);
    assertThat(result.stats().transitions()).isEqualTo(2 * 150 * 151);
    assertThat(result.coverage()).extracting(ActionCount::taken).containsExactly(150L * 151, 150L * 151);
  }

  @Test
  void the_states_of_a_killed_worker_are_reassigned_and_counts_stay_exact() {
    assertGridCounts(checkGrid(workers -> workers.get(0).destroyForcibly(), Duration.ofSeconds(20)));
    assertThat(cluster.lost).hasSize(1);
  }

  @Test
  @Tag("realtime")
  void an_unresponsive_worker_is_dropped_and_counts_stay_exact() {
    assertGridCounts(checkGrid(workers -> signal("STOP", workers.get(0)), Duration.ofSeconds(4)));
    assertThat(cluster.lost).singleElement().asString().endsWith("silent for 4 s");
  }

  @Test
  void a_run_fails_after_losing_all_workers() {
    Duration patience = Duration.ofSeconds(2);
    assertThatThrownBy(() -> checkGrid(workers -> workers.forEach(ProcessHandle::destroyForcibly), patience))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining("all workers were lost, and no other joined within 2 s; states left to expand: ");
  }

  @Test
  void a_run_without_workers_times_out_with_advice_to_start_some() {
    DistributedRun run = cluster.of(Specs.lock("Passes")).withLocalWorkers(0, "1g").withPatience(Duration.ofSeconds(1));
    assertThatThrownBy(() -> Distributed.check(run)).isInstanceOf(ClusterException.class)
        .hasMessage("no worker joined within 1 s; states left to expand: 1. "
            + "Start workers that can reach this address.");
  }

  @Test
  void a_worker_that_fails_to_start_is_reported_with_its_exit_code() {
    DistributedRun run = cluster.of(Specs.lock("Passes")).withLocalWorkers(1, "nothing");
    assertThatThrownBy(() -> Distributed.check(run)).isInstanceOf(ClusterException.class)
        .hasMessageContaining("no worker joined;").hasMessageContaining("ended with exit code 1");
  }

  @Test
  void a_port_in_use_is_reported_by_number() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      DistributedRun run = cluster.of(Specs.lock("Passes")).withAddress(DistributedRun.LOOPBACK, taken.getLocalPort());
      assertThatThrownBy(() -> Distributed.check(run)).isInstanceOf(ClusterException.class)
          .hasMessage("port " + taken.getLocalPort() + " of 127.0.0.1 is in use; choose another with --port");
    }
  }

  @Test
  void a_worker_reports_the_address_of_an_unreachable_server() throws IOException {
    int port = refusingPort();
    WorkerRun run = new WorkerRun(DistributedRun.LOOPBACK, port, 1, Optional.empty(), 0,
        Duration.ofMillis(600), () -> false, ClusterListener.SILENT);
    assertThatThrownBy(() -> Distributed.work(run)).isInstanceOf(ClusterException.class)
        .hasMessageStartingWith("no server can be reached at 127.0.0.1:" + port);
  }

  @Test
  void a_worker_process_exits_with_its_parent() throws Exception {
    Process worker = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        System.getProperty("java.class.path"), LocalWorkerMain.class.getName(), DistributedRun.LOOPBACK,
        String.valueOf(refusingPort()), "600000")
        .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    try {
      assertThat(worker.waitFor(1, TimeUnit.SECONDS)).isFalse();
      worker.getOutputStream().close();
      assertThat(worker.waitFor(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      worker.destroyForcibly().waitFor();
    }
  }

  private static void signal(String name, ProcessHandle process) {
    try {
      assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor()).isZero();
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
