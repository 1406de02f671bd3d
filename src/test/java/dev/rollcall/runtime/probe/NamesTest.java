package dev.rollcall.runtime.probe;

import static dev.rollcall.runtime.probe.Members.A;
import static dev.rollcall.runtime.probe.Members.B;
import static dev.rollcall.runtime.probe.Members.C;
import static dev.rollcall.runtime.probe.Members.awaitAnswer;
import static dev.rollcall.runtime.probe.Members.awaitUnanswered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that host names are resolved without delaying the probes of other peers. */
@Tag("realtime")
class NamesTest {
  private final Members members = new Members();
  private final CountDownLatch ended = new CountDownLatch(1);

  @AfterEach
  void endAll() {
    ended.countDown();
    members.close();
  }

  private TcpProbes withResolver(ProbeEnvironment.Names names) throws IOException {
    ProbeEnvironment real = ProbeEnvironment.real();
    return members.open(A, Members.CLUSTER, Members.settings(),
        new ProbeEnvironment(real.clock(), () -> 0, real.nonces(), names));
  }

  private static String named(String host, TcpProbes probes) {
    return host + ":" + HostPort.parse(probes.address()).orElseThrow().port();
  }

  /** Simulates a DNS lookup that hangs until the test ends. */
  private InetAddress hang() throws UnknownHostException {
    try {
      ended.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new UnknownHostException("the test ends");
  }

  @Test
  void a_peer_is_reached_by_host_name() throws IOException {
    TcpProbes b = members.joined(B);
    TcpProbes a = members.open(A, Members.CLUSTER, Members.settings(), ProbeEnvironment.real());
    a.probe(Map.of(B, named("localhost", b)));
    awaitAnswer(a, B, true);
  }

  @Test
  void a_peer_with_an_unresolvable_name_is_unreachable() throws IOException {
    TcpProbes a = withResolver(host -> {
      throw new UnknownHostException(host);
    });
    a.probe(Map.of(B, "b.example:1", C, "999.1.1.1:1"));
    awaitAnswer(a, B, false);
    awaitAnswer(a, C, false);
    awaitUnanswered(a, ProbeRefusal.NO_ADDRESS, 2);
  }

  @Test
  void a_name_that_does_not_resolve_is_known_but_is_no_health_issue() throws IOException {
    AtomicBoolean isKnown = new AtomicBoolean();
    String address = named("b.example", members.joined(B));
    TcpProbes a = withResolver(host -> {
      if (!isKnown.get()) {
        throw new UnknownHostException(host);
      }
      return InetAddress.getLoopbackAddress();
    });
    a.probe(Map.of(B, address));
    await("the lookup has failed").until(() -> a.isUnresolved(B));
    assertThat(a.complaint()).isEmpty();
    isKnown.set(true);
    awaitAnswer(a, B, true);
    await("the name is resolved").until(() -> !a.isUnresolved(B));
  }

  @Test
  void a_slow_dns_lookup_times_out_without_delaying_other_peers() throws IOException {
    TcpProbes b = members.joined(B);
    TcpProbes c = members.joined(C);
    NodeId slow = NodeId.of("slow");
    TcpProbes a = withResolver(host -> host.equals("slow.example") ? hang() : InetAddress.getLoopbackAddress());
    a.probe(Map.of(slow, "slow.example:1", B, named("b.example", b), C, c.address()));
    awaitAnswer(a, slow, false);
    awaitAnswer(a, B, true);
    awaitAnswer(a, C, true);
    awaitUnanswered(a, ProbeRefusal.TOO_SLOW, 2);
  }

  @Test
  void peers_with_cached_or_literal_addresses_are_probed_while_all_dns_lookups_hang() throws IOException {
    TcpProbes b = members.joined(B);
    TcpProbes c = members.joined(C);
    TcpProbes a = withResolver(host -> host.startsWith("slow") ? hang() : InetAddress.getLoopbackAddress());
    a.probe(Map.of(B, named("b.example", b)));
    awaitAnswer(a, B, true);
    Map<NodeId, String> all = new HashMap<>(Map.of(B, named("b.example", b), C, c.address()));
    for (int i = 0; i < 50; i++) {
      all.put(NodeId.of("slow-" + i), "slow-" + i + ".example:1");
    }
    a.probe(all);
    awaitAnswer(a, NodeId.of("slow-49"), false);
    b.become(0);
    awaitAnswer(a, B, false);
    b.become(1);
    awaitAnswer(a, B, true);
    awaitAnswer(a, C, true);
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(t -> t.getName().equals("rollcall-orders-a-probes-names"))
        .hasSizeBetween(1, 4);
    await("a health issue is reported: " + a.complaint())
        .until(() -> a.complaint().filter(text -> text.startsWith("host names cannot be resolved: all 4 threads"))
            .isPresent());
    ended.countDown();
    await("the health issue is cleared").until(() -> a.complaint().isEmpty());
  }

  @Test
  void a_host_name_is_resolved_again_only_after_an_unanswered_probe() throws IOException {
    AtomicReference<InetAddress> where = new AtomicReference<>(InetAddress.getByName("127.0.0.2"));
    AtomicInteger lookups = new AtomicInteger();
    TcpProbes b = members.joined(B);
    TcpProbes a = withResolver(host -> {
      lookups.incrementAndGet();
      return where.get();
    });
    a.probe(Map.of(B, named("b.example", b)));
    awaitUnanswered(a, ProbeRefusal.NO_CONNECTION, 1);
    where.set(InetAddress.getLoopbackAddress());
    awaitAnswer(a, B, true);
    long answered = a.counters().answered();
    await("five more answers").until(() -> a.counters().answered() >= answered + 5);
    long polled = lookups.get();
    assertThat(polled).as("one at first, and one after each failure").isLessThanOrEqualTo(1 + unanswered(a));
  }

  @Test
  void the_cached_address_is_used_if_a_name_no_longer_resolves() throws IOException {
    AtomicInteger failed = new AtomicInteger();
    TcpProbes b = members.joined(B);
    TcpProbes a = withResolver(host -> {
      if (failed.get() > 0) {
        failed.incrementAndGet();
        throw new UnknownHostException(host);
      }
      return InetAddress.getLoopbackAddress();
    });
    a.probe(Map.of(B, named("b.example", b)));
    awaitAnswer(a, B, true);
    failed.set(1);
    b.become(0);
    await("the lookup has failed").until(() -> failed.get() > 2);
    awaitAnswer(a, B, false);
    b.become(1);
    awaitAnswer(a, B, true);
    await("a peer that answers is not reported").until(() -> !a.isUnresolved(B));
  }

  private static long unanswered(TcpProbes probes) {
    return Arrays.stream(ProbeRefusal.values()).mapToLong(r -> probes.counters().unanswered(r)).sum();
  }

  @Test
  void an_unexpected_resolver_exception_counts_as_an_unresolved_name() throws IOException {
    TcpProbes a = withResolver(host -> {
      throw new IllegalStateException("a resolver that is broken");
    });
    a.probe(Map.of(B, "b.example:1"));
    awaitUnanswered(a, ProbeRefusal.NO_ADDRESS, 2);
  }

  @Test
  void a_dns_lookup_that_throws_an_error_is_retried() throws IOException {
    AtomicInteger lookups = new AtomicInteger();
    TcpProbes b = members.joined(B);
    TcpProbes a = withResolver(host -> {
      if (lookups.getAndIncrement() < 2) {
        throw new NoClassDefFoundError("a resolver that is broken");
      }
      return InetAddress.getLoopbackAddress();
    });
    a.probe(Map.of(B, named("b.example", b)));
    awaitAnswer(a, B, true);
  }

  @Test
  void a_saturated_resolver_reports_a_health_issue_until_it_recovers() {
    Resolver resolver = new Resolver("names", host -> hang(), System::nanoTime, Duration.ofDays(1));
    CountDownLatch answered = new CountDownLatch(1);
    assertThat(resolver.complaint()).isEmpty();
    while (resolver.complaint().isEmpty()) {
      resolver.lookUp("b.example", found -> answered.countDown());
    }
    assertThat(answered.getCount()).as("a rejected lookup invokes its callback").isZero();
    assertThat(resolver.complaint().orElseThrow()).contains("RejectedExecutionException");
    ended.countDown();
    await("the resolver accepts lookups again").until(() -> {
      resolver.lookUp("b.example", found -> {});
      return resolver.complaint().isEmpty();
    });
    resolver.close();
  }
}
