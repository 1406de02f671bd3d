package dev.rollcall.example;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.Placement;
import dev.rollcall.runtime.probe.ProbeSecret;
import dev.rollcall.runtime.probe.ProbeSettings;
import dev.rollcall.runtime.probe.TcpProbes;
import dev.rollcall.store.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/** The examples of the guides on members, actors, observers, probes and settings. */
final class RuntimeExamples {
  private RuntimeExamples() {}

  static void joinAndLeave(Store store, MembershipListener listener) {
    ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store)
        .address("10.0.0.1:7000").listener(listener).start();
    member.join().join(); // The view now contains this node.
    member.leave().join(); // The node has now resigned, drained and left.
    member.close();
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
      return ClusterMember.builder("orders", node, store).address(probes.address()).probes(probes).start();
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
}
