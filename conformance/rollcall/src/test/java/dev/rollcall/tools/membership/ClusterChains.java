package dev.rollcall.tools.membership;

import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.state.Transformer;

/**
 * Generates chains of actions and faults. Any action of the specification can occur alone. Short sequences of them lead
 * to the states that single steps rarely reach, such as a failover.
 *
 * <p>No generator reads the cluster's state, so jqwik can remove any part of a chain when it shrinks.
 */
final class ClusterChains {
  static final List<Integer> SIZES = List.of(4, 5, 6, 7);
  static final List<Integer> VOTES = List.of(1, 2, 3, 4);

  private static final int LENGTH = 30;
  private static final int MAX_NODES = 7;
  private static final Map<Constants, UnboundedModel> MODELS = new HashMap<>();

  /** @param pauses whether a process may act on a lease that has expired since it was checked */
  record Constants(int votes, boolean pauses) {
    UnboundedModel model() {
      return MODELS.computeIfAbsent(this, _ -> new UnboundedModel(votes, pauses));
    }
  }

  private ClusterChains() {}

  static Arbitrary<Constants> constants() {
    return Combinators.combine(Arbitraries.of(VOTES), Arbitraries.of(false, true)).as(Constants::new);
  }

  static Arbitrary<ActionChain<CheckedCluster>> of(SystemUnderTest.Factory factory) {
    return ActionChain.startWith(() -> new CheckedCluster(factory))
        .withAction(12, stepOf(new Constants(1, false).model().actions()))
        .withAction(4, stepOf(List.of("ElectPrimary")))
        .withAction(2, stepOf(List.of("MarkNodeFailed", "PrimaryStepDown")))
        .withAction(2, primaryTimesOut())
        .withAction(1, nodeTimesOut())
        .withAction(2, observerPauses())
        .withAction(2, partition())
        .withAction(3, rejoin())
        .withMaxTransformations(LENGTH);
  }

  /**
   * Runs a chain after the given number of nodes have joined. The size and the constants are generated separately,
   * because jqwik does not shrink a chain inside {@code flatMap}.
   */
  static CheckedCluster run(ActionChain<CheckedCluster> chain, int size, Constants constants) {
    return chain.peek(cluster -> cluster.start(constants.model(), size)).run();
  }

  private static Action.Independent<CheckedCluster> stepOf(List<String> actions) {
    return () -> Combinators.combine(Arbitraries.of(actions), indexes(MAX_NODES * MAX_NODES))
        .as((action, index) -> Transformer.mutate(action + ", choice " + index, cluster -> {
          List<Transition> steps = cluster.enabled(action);
          if (!steps.isEmpty()) {
            cluster.take(steps.get(index % steps.size()));
          }
        }));
  }

  private static Action.Independent<CheckedCluster> primaryTimesOut() {
    return () -> someNodes().map(voters -> Transformer.mutate("the primary times out at " + voters,
        cluster -> timeOut(cluster, cluster.valueOf("primary"), voters)));
  }

  private static Action.Independent<CheckedCluster> nodeTimesOut() {
    return () -> Combinators.combine(nodes(), someNodes()).as((node, voters) -> Transformer
        .mutate(node + " times out at " + voters, cluster -> timeOut(cluster, node, voters)));
  }

  private static void timeOut(CheckedCluster cluster, Value node, List<Value> voters) {
    cluster.attempt("LeaseEnds", node);
    for (Value voter : voters) {
      cluster.attempt("FindSilent", voter, node);
      cluster.attempt("DetectFailure", voter, node);
    }
  }

  /** An observer's lease expires after it has found a node silent. Only a paused one may still act on that. */
  private static Action.Independent<CheckedCluster> observerPauses() {
    return () -> Combinators.combine(nodes(), nodes())
        .as((observer, node) -> Transformer.mutate(observer + " pauses after observing " + node, cluster -> {
          cluster.attempt("LeaseEnds", node);
          cluster.attempt("FindSilent", observer, node);
          cluster.attempt("LeaseEnds", observer);
          cluster.attempt("DetectFailure", observer, node);
          cluster.attempt("MarkNodeFailed", observer, node);
          cluster.attempt("SendHeartbeat", observer);
          cluster.attempt("SendHeartbeat", node);
        }));
  }

  private static Action.Independent<CheckedCluster> partition() {
    return () -> Combinators.combine(nodes(), someNodes())
        .as((node, peers) -> Transformer.mutate(node + " is partitioned from " + peers,
            cluster -> peers.forEach(peer -> cluster.attempt("CreatePartition", Value.setOf(node, peer)))));
  }

  /** Brings a node back from any state, so that the cluster stays large. */
  private static Action.Independent<CheckedCluster> rejoin() {
    return () -> nodes().map(node -> Transformer.mutate(node + " rejoins", cluster -> {
      cluster.attempt("HealStore", node);
      cluster.attempt("FindSilent", node, node);
      List.of("TakeOver", "NodeLeaveComplete", "NodeRecover", "SendHeartbeat", "NodeJoin", "NodeJoinComplete")
          .forEach(action -> cluster.attempt(action, node));
    }));
  }

  private static Arbitrary<List<Value>> someNodes() {
    return nodes().list().uniqueElements().ofMinSize(1).ofMaxSize(MAX_NODES - 1)
        .withSizeDistribution(RandomDistribution.uniform());
  }

  private static Arbitrary<Value> nodes() {
    return indexes(MAX_NODES).map(index -> Value.of("n" + (index + 1)));
  }

  private static Arbitrary<Integer> indexes(int count) {
    return Arbitraries.integers().between(0, count - 1).withDistribution(RandomDistribution.uniform());
  }
}
