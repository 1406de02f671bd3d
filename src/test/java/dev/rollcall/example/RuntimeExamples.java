package dev.rollcall.example;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.MemberHealth;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.Placement;
import dev.rollcall.metrics.MembershipMeters;
import dev.rollcall.runtime.probe.ProbeSecret;
import dev.rollcall.runtime.probe.ProbeSettings;
import dev.rollcall.runtime.probe.TcpProbes;
import dev.rollcall.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;

/** The examples of the guides on members, actors, observers, probes, and health and metrics. */
final class RuntimeExamples {
  private RuntimeExamples() {}

  static void joinAndLeave(Store store, MembershipListener listener) {
    ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store)
        .address("10.0.0.1:7000").listener(listener).start();
    member.join().join(); // The view now contains this node.
    member.leave().join(); // The node has now resigned, drained and left.
    member.close();
  }

  /** Returns the status codes for the readiness probe and the liveness probe. */
  static List<Integer> probes(ClusterMember member) {
    MemberHealth health = member.health();
    int readiness = health.isReady() ? 200 : 503; // 200: Active, with a valid lease, and not leaving.
    int liveness = health.needsRestart() ? 503 : 200; // 503: in a terminal state, or cannot stop work.
    return List.of(readiness, liveness);
  }

  static void activate(ClusterMember member) {
    Actors actors = member.actors();
    ActorId cart = ActorId.of("cart-4711");
    try {
      System.out.println(cart + " runs here, in epoch " + actors.activate(cart).join());
    } catch (CompletionException e) { // The cause is an ActorRefusedException if the actor has another host.
      System.out.println(e.getCause().getMessage());
      actors.locate(cart).join().ifPresent(placement -> System.out.println("Hosted at " + placement.host()));
    }
  }

  static void place(ClusterMember member) {
    Placement placement = member.actors().place(ActorId.of("mailbox-7")).join();
    System.out.println("Hosted at " + placement.host().node());
  }

  static void observe(Store store, ActorId cart) {
    try (ClusterObserver observer = ClusterObserver.open(store, "orders", new MembershipListener() {
      @Override
      public void changed(MembershipChange change, MembershipView view) {
        System.out.println(change.node() + " " + change.kind() + " " + change.address());
      }
    })) {
      observer.primary().ifPresent(primary -> System.out.println("The primary is " + primary.node()));
      observer.locate(cart).ifPresent(location -> System.out.println("Hosted at " + location.host().address()));
    }
  }

  static ClusterMember withProbes(Store store, NodeId node, String host, int port, byte[] secret) throws IOException {
    TcpProbes probes = TcpProbes.open(node, "orders", ProbeSettings.at(host, port).withSecret(ProbeSecret.of(secret)));
    try {
      return ClusterMember.builder("orders", node, store).address(probes.address()).probes(probes)
          .joinAwaitsProbes(true).start();
    } catch (RuntimeException e) {
      probes.close(); // Only a member that has started closes its probes.
      throw e;
    }
  }

  static ClusterMember configure(Store store) {
    MembershipConfig config = MembershipConfig.builder().leaseDuration(Duration.ofSeconds(12)).build();
    MemberSettings settings = MemberSettings.of(config).withDrainTimeout(Duration.ofSeconds(15));
    ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store)
        .config(config).settings(settings).start();
    return member;
  }

  static ClusterMember measure(Store store, MeterRegistry registry) {
    MembershipMeters meters = new MembershipMeters();
    meters.bindTo(registry);
    ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store).metrics(meters).start();
    return member;
  }
}
