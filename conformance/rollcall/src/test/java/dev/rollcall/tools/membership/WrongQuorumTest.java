package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Council;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.state.ActionChain;

/** Tests that the chains of {@link ClusterMembershipPropertyTest} find a quorum that is wrong only from six nodes. */
@Tag("slow")
class WrongQuorumTest {
  /** Seven nodes join in 13 steps. Three broken links and a vacant primary role then show the bug. */
  private static final int MAX_SHRUNK_STEPS = 20;

  /** The bug: three nodes are always a quorum. They are a majority of up to five. */
  private static boolean hasCappedQuorum(Attempt attempt) {
    Set<NodeId> council =
        new Council(attempt.registry().electorate(attempt.context().config().votes()), attempt.self()).nodes();
    long reached = council.stream()
        .filter(node -> node.equals(attempt.self()) || attempt.context().reachability().reaches(node)).count();
    return reached >= Math.min(3, council.size() / 2 + 1);
  }

  private static MembershipFactory mutant() {
    Guard<Attempt> capped = new Guard<>("quorum", Refusal.NO_QUORUM, WrongQuorumTest::hasCappedQuorum);
    Protocol protocol = Protocol.standard();
    for (ProtocolAction action : Protocol.standard().actions()) {
      protocol = protocol.with(GuardedAction.withGuards(action,
          action.guards().stream().map(guard -> guard.equals(Guards.QUORUM) ? capped : guard).toList()));
    }
    return new MembershipFactory(protocol);
  }

  private static ReplayResult replayOnMutant(Path trace) throws IOException {
    return new Replayer(mutant()).replay(TraceSource.file(trace), new ActionCoverage());
  }

  @Example
  void a_witness_of_seven_nodes_finds_the_wrong_quorum() throws IOException {
    assertThat(replayOnMutant(Path.of("../traces/ThreeOfSevenAreNoQuorum.itf.json")))
        .isInstanceOf(ReplayResult.Diverged.class);
  }

  @Property(tries = ClusterMembershipPropertyTest.TRIES, shrinking = ShrinkingMode.FULL, edgeCases = EdgeCasesMode.NONE,
      afterFailure = AfterFailureMode.RANDOM_SEED)
  @AddLifecycleHook(ExpectShrunkTrace.class)
  void a_chain_finds_the_wrong_quorum_and_shrinks_to_a_replayable_trace(@ForAll("sizes") int size,
      @ForAll("constants") ClusterChains.Constants constants, @ForAll("chains") ActionChain<CheckedCluster> chain) {
    ClusterChains.run(chain, size, constants);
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
    return ClusterChains.of(mutant());
  }

  /** Passes only if the property fails, with a short trace that tells the mutant from the production code. */
  static final class ExpectShrunkTrace implements AroundPropertyHook {
    /** Runs inside the hook that sets the seed of all properties. */
    @Override
    public int aroundPropertyProximity() {
      return 1;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
        throws IOException {
      // The default seed, also at night: another one may need more tries, or shrink less.
      context.attributes().setSeed("1");
      PropertyExecutionResult result = new SaveShrunkTrace().aroundProperty(context, property);
      Path saved = SaveShrunkTrace.fileOf(context);

      assertThat(result.throwable()).as("the property's failure").hasValueSatisfying(
          failure -> assertThat(failure).hasMessageContainingAll("scripts/rollcall replay " + saved,
              "Broken guard: HasQuorum(", "Java class: dev.rollcall.protocol."));
      assertThat(result.shrunkSample()).as("a smaller chain than the first that failed").isPresent();
      assertThat(ItfReader.readAll(saved).steps()).isLessThanOrEqualTo(MAX_SHRUNK_STEPS);
      assertThat(replayOnMutant(saved)).isInstanceOfSatisfying(ReplayResult.Diverged.class,
          diverged -> assertThat(diverged.kind()).isEqualTo(ReplayResult.Kind.PERFORMED_THOUGH_DISABLED));
      CommandRun onProduction = CommandRun.of("replay", saved.toString());
      assertThat(onProduction.exit()).as("%s", onProduction).isEqualTo(Rollcall.VERIFIED);
      return result.mapToSuccessful();
    }
  }
}
