package dev.rollcall.tools.membership;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;

/**
 * Runs random chains of actions and faults on four to seven production nodes, more than TLC can explore. The oracle is
 * ClusterMembership.tla itself: {@link CheckedCluster} compares each step and each refusal with it, and asserts
 * NoSplitBrain and MembershipConsistency. A failing chain is shrunk, and saved for {@code scripts/rollcall replay}.
 */
class ClusterMembershipPropertyTest {
  static final int TRIES = 30;

  private static final int MIN_PERCENT = 10;

  @Property(tries = TRIES, shrinking = ShrinkingMode.FULL, edgeCases = EdgeCasesMode.NONE,
      afterFailure = AfterFailureMode.RANDOM_SEED)
  @AddLifecycleHook(SaveShrunkTrace.class)
  @StatisticsReport(onFailureOnly = true)
  void large_clusters_conform_to_the_specification(@ForAll("sizes") int size,
      @ForAll("constants") ClusterChains.Constants constants, @ForAll("chains") ActionChain<CheckedCluster> chain) {
    CheckedCluster cluster = ClusterChains.run(chain, size, constants);

    List<TraceState> states = cluster.trace().states();
    require("an election", takes(states, "ElectPrimary"));
    require("a failover", failsOver(states));
    require("an eviction", takes(states, "MarkNodeFailed"));
    require("a candidate without a quorum",
        cluster.refusals().counts().get("ElectPrimary").containsKey(Refusal.NO_QUORUM.name()));
    requireEach("nodes", size, ClusterChains.SIZES);
    requireEach("votes", constants.votes(), ClusterChains.VOTES);
    requireEach("a vote after a pause", votesAfterPause(states), List.of(true));
  }

  @Provide
  Arbitrary<ClusterChains.Constants> constants() {
    return ClusterChains.constants();
  }

  @Provide
  Arbitrary<Integer> sizes() {
    return Arbitraries.of(ClusterChains.SIZES);
  }

  @Provide
  Arbitrary<ActionChain<CheckedCluster>> chains() {
    return ClusterChains.of(new MembershipFactory());
  }

  /** Fails the property unless enough chains have the event. */
  private static void require(String event, boolean occurs) {
    Statistics.label("chains with " + event).collect(occurs)
        .coverage(seen -> seen.check(true).percentage(percent -> percent >= MIN_PERCENT));
  }

  /** Fails the property unless each of the values occurs in some chain. */
  private static <T> void requireEach(String label, T value, List<T> values) {
    Statistics.label(label).collect(value)
        .coverage(seen -> values.forEach(each -> seen.check(each).count(count -> count > 0)));
  }

  private static boolean votesAfterPause(List<TraceState> states) {
    return states.stream().filter(state -> state.action().equals("DetectFailure")).anyMatch(state -> {
      TraceState previous = states.get(state.index() - 1);
      return previous.action().equals("LeaseEnds") && previous.params().get("p").equals(state.params().get("d"));
    });
  }

  private static boolean takes(List<TraceState> states, String action) {
    return states.stream().anyMatch(state -> state.action().equals(action));
  }

  /** Returns whether a node is elected in place of another one that has neither resigned nor left. */
  private static boolean failsOver(List<TraceState> states) {
    return states.stream().filter(state -> state.action().equals("ElectPrimary")).anyMatch(state -> {
      Value former = states.get(state.index() - 1).vars().get("primary");
      return !former.equals(Value.of("None")) && !former.equals(state.vars().get("primary"));
    });
  }
}
