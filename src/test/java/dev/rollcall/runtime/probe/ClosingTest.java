package dev.rollcall.runtime.probe;

import static dev.rollcall.runtime.probe.Members.A;
import static dev.rollcall.runtime.probe.Members.B;
import static dev.rollcall.runtime.probe.Members.C;
import static dev.rollcall.runtime.probe.Members.awaitAnswer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberMetrics;
import dev.rollcall.runtime.loop.FailureLog;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.memory.MemoryStore;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.helpers.NOPLogger;

/** Tests how {@link TcpProbes} starts, shuts down and recovers from a failure of its thread. */
@Tag("realtime")
class ClosingTest {

  private static int port(TcpProbes probes) {
    return HostPort.parse(probes.address()).orElseThrow().port();
  }

  private static boolean hasThread(String name) {
    return Thread.getAllStackTraces().keySet().stream().anyMatch(thread -> thread.getName().equals(name));
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void closing_the_probe_service_at_any_moment_releases_its_port_and_its_thread(long seed) throws IOException {
    String run = Seeds.announce("closing", seed);
    Random random = new Random(seed);
    try (Members members = new Members(); FakePeer silent = FakePeer.silent()) {
      TcpProbes a = members.joined(A);
      ProbeSettings settings = ProbeSettings.at("127.0.0.1", 0).withSecret(Members.SECRET)
          .withTimes(Duration.ofMillis(10), Duration.ofMillis(5));
      TcpProbes b = TcpProbes.open(B, Members.CLUSTER, settings);
      int port = port(b);
      for (int i = 0; i < 50; i++) {
        b.become(i + 1);
        a.probe(Map.of(B, b.address()));
        b.probe(Map.of(A, a.address(), C, silent.address(), B, b.address()));
        LockSupport.parkNanos(random.nextInt(20_000_000));
        b.close();
        assertThat(hasThread("rollcall-orders-b-probes")).as(run).isFalse();
        b = TcpProbes.open(B, Members.CLUSTER, new ProbeSettings("127.0.0.1", port, settings.advertised(),
            settings.secret(), false, true, settings.interval(), settings.timeout(), 256, 128));
      }
      b.close();
    }
  }

  @Test
  void a_closed_probe_service_has_no_results_and_ignores_both_incoming_probes_and_method_calls() throws IOException {
    try (Members members = new Members()) {
      TcpProbes a = members.joined(A);
      TcpProbes b = members.joined(B);
      a.probe(Map.of(B, b.address()));
      b.probe(Map.of(A, a.address()));
      awaitAnswer(b, A, true);
      b.close();
      assertThat(b.answered(A)).isEmpty();
      assertThatCode(() -> {
        b.become(2);
        b.probe(Map.of(A, a.address()));
        b.close();
      }).doesNotThrowAnyException();
      assertThat(b.answered(A)).isEmpty();
      awaitAnswer(a, B, false);
    }
  }

  @Test
  void the_probe_service_closes_on_an_interrupted_thread_and_preserves_the_interrupt() throws IOException {
    TcpProbes a = TcpProbes.open(A, Members.CLUSTER, Members.settings());
    Thread.currentThread().interrupt();
    a.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(hasThread("rollcall-orders-a-probes")).isFalse();
  }

  @Test
  void an_interrupt_does_not_make_the_probe_thread_spin() throws IOException {
    FailureLog failures = new FailureLog(NOPLogger.NOP_LOGGER, "node=a");
    try (SelectorLoop loop = new SelectorLoop("interrupted", System::nanoTime, () -> {}, failures)) {
      loop.start();
      Thread thread = CompletableFuture.supplyAsync(Thread::currentThread, loop::post).join();
      thread.interrupt();
      await("the interrupt is cleared").until(() -> !thread.isInterrupted());
      assertThat(thread.isAlive()).isTrue();
    }
  }

  @Test
  void probes_outlast_rejected_settings_and_close_with_the_member_of_the_retry() throws IOException {
    try (Members members = new Members(); MemoryStore store = new MemoryStore()) {
      TcpProbes a = members.joined(A);
      ClusterMember.Builder inconsistent = ClusterMember.builder(Members.CLUSTER, A, store).probes(a)
          .actorFactory((actor, fence) -> () -> {}).hostsActors(false);
      assertThatThrownBy(inconsistent::start).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(() -> members.joined(A, at("127.0.0.1", port(a)))).hasMessageContaining("cannot listen");
      inconsistent.hostsActors(true).start().close();
      assertThat(members.joined(A, at("127.0.0.1", port(a))).address()).isEqualTo(a.address());
    }
  }

  @Test
  void probes_stay_open_for_a_retry_if_the_metrics_fail_to_start() throws IOException {
    MemberMetrics failing = new MemberMetrics() {
      @Override
      public void started(ClusterMember member) {
        throw new IllegalStateException("no registry");
      }
    };
    try (Members members = new Members(); MemoryStore store = new MemoryStore()) {
      TcpProbes a = members.joined(A);
      assertThatThrownBy(ClusterMember.builder(Members.CLUSTER, A, store).probes(a).metrics(failing)::start)
          .hasMessage("no registry");
      assertThatThrownBy(() -> members.joined(A, at("127.0.0.1", port(a)))).hasMessageContaining("cannot listen");
    }
  }

  @Test
  void peers_are_unreachable_while_the_probe_thread_fails_and_are_probed_again_afterwards() throws IOException {
    ProbeEnvironment real = ProbeEnvironment.real();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    RandomGenerator jitter = () -> {
      if (failure.get() instanceof Error error) {
        throw error;
      } else if (failure.get() instanceof RuntimeException exception) {
        throw exception;
      }
      return 0;
    };
    try (Members members = new Members()) {
      TcpProbes b = members.joined(B);
      TcpProbes c = members.joined(C);
      TcpProbes a = members.open(A, Members.CLUSTER, Members.settings(),
          new ProbeEnvironment(real.clock(), jitter, real.nonces(), real.names()));
      a.become(1);
      a.probe(Map.of(B, b.address()));
      awaitAnswer(a, B, true);
      for (Throwable each : List.of(new IllegalStateException("a test's"), new OutOfMemoryError("a test's"))) {
        failure.set(each);
        a.probe(Map.of(B, b.address(), C, c.address()));
        awaitAnswer(a, B, false);
        awaitAnswer(a, C, false);
        assertThat(a.complaint()).contains("the probe thread has failed: " + each);
        failure.set(null);
        awaitAnswer(a, B, true);
        awaitAnswer(a, C, true);
        await("the health issue is cleared").until(() -> a.complaint().isEmpty());
        a.probe(Map.of(B, b.address()));
      }
    }
  }

  private static ProbeSettings at(String host, int port) {
    return ProbeSettings.at(host, port).withSecret(Members.SECRET);
  }

  @Test
  void the_error_for_a_port_in_use_names_the_port() throws IOException {
    try (Members members = new Members()) {
      int port = port(members.joined(A));
      assertThatThrownBy(() -> members.joined(B, at("127.0.0.1", port))).isInstanceOf(IOException.class)
          .hasMessageContaining("cannot listen for probes at 127.0.0.1, port " + port + ": ")
          .hasMessageContaining("or to 0 for any");
    }
  }

  @Test
  void a_non_local_or_unresolvable_bind_address_is_reported() {
    assertThatThrownBy(() -> TcpProbes.open(A, "c", at("192.0.2.1", 0)))
        .isInstanceOf(IOException.class).hasMessageContaining("at 192.0.2.1, port 0: ");
    // The JDK rejects a malformed IPv6 literal without a DNS lookup.
    assertThatThrownBy(() -> TcpProbes.open(A, "c", at("[no-such-host]", 0)))
        .isInstanceOf(UnknownHostException.class).hasMessageContaining("unknown host");
  }

  @Test
  void the_probe_service_does_not_start_without_a_shared_secret() {
    assertThatIllegalArgumentException().isThrownBy(() -> TcpProbes.open(A, "c", ProbeSettings.at("127.0.0.1", 0)))
        .withMessageContaining("secret is missing").withMessageContaining("withoutAuthentication");
  }

  @Test
  void the_advertised_address_defaults_to_the_listening_address() throws IOException {
    try (Members members = new Members()) {
      TcpProbes a = members.joined(A);
      assertThat(a.address()).isEqualTo("127.0.0.1:" + port(a)).doesNotEndWith(":0");
      assertThat(members.joined(B, Members.settings().withAdvertised("b.example:77")).address())
          .isEqualTo("b.example:77");
      assertThat(members.joined(C, Members.settings().withAdvertised("[fd00::5]:0")).address())
          .startsWith("[fd00::5]:").doesNotEndWith(":0");
    }
  }

  @Test
  void a_wildcard_bind_address_requires_an_advertised_address() throws IOException {
    ProbeSettings everywhere = at("0.0.0.0", 0);
    assertThatIllegalArgumentException().isThrownBy(() -> TcpProbes.open(A, "c", everywhere))
        .withMessageContaining("bindHost is 0.0.0.0").withMessageContaining("set advertised");
    try (Members members = new Members()) {
      TcpProbes b = members.joined(B, everywhere.withAdvertised("127.0.0.1:0"));
      TcpProbes a = members.joined(A);
      a.probe(Map.of(B, b.address()));
      awaitAnswer(a, B, true);
    }
  }
}
