package dev.rollcall.tools.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.InstrumentedSystem;
import dev.rollcall.conformance.explore.StoreEffects;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.harness.InterceptedStore;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.mutants.MutantFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a step fails if its journal event would omit one of its writes. */
class JournalRuleTest {
  private static final Keys KEYS = new Keys("replay");
  private static final NodeId OTHER = NodeId.of("other");
  private static final String WITNESS = "LateHeartbeatVoidsSuspicion";

  /** Replays a mutant that also sets the extra key, behind the registry, whenever it sets a key with the prefix. */
  private static String divergenceWith(Bytes extra, Bytes prefix) throws IOException {
    return StoreRulesTest.divergence(MutantFactory.withStoreWrapper(new MembershipFactory(),
        store -> new InterceptedStore(store, begun -> new ForwardingTransaction(begun) {
          @Override
          public void set(Bytes key, Bytes value) {
            super.set(key, value);
            if (key.startsWith(prefix)) {
              super.set(extra, value);
            }
          }
        })), WITNESS);
  }

  static Stream<Bytes> journaledKeys() {
    return Stream.of(KEYS.node(OTHER), KEYS.heartbeat(OTHER), KEYS.suspicion(OTHER, OTHER), KEYS.viewNumber(),
        KEYS.primary());
  }

  @ParameterizedTest
  @MethodSource("journaledKeys")
  void each_kind_of_write_needs_a_change(Bytes key) throws IOException {
    assertThat(divergenceWith(key, KEYS.suspicions().begin())).contains(JournalRule.NAME, "DetectFailure",
        Keys.describe(key) + ", but records no Change", "a method of WritableRegistry");
  }

  static Stream<Bytes> keysThatAJoinDoesNotRecord() {
    return Stream.of(KEYS.node(OTHER), KEYS.heartbeat(OTHER), KEYS.suspicion(NodeId.of("n1"), OTHER),
        KEYS.suspicion(NodeId.of("n2"), OTHER));
  }

  @ParameterizedTest
  @MethodSource("keysThatAJoinDoesNotRecord")
  void the_changes_of_one_node_cover_neither_another_node_nor_a_new_vote(Bytes key) throws IOException {
    assertThat(divergenceWith(key, KEYS.nodes().begin()))
        .contains(JournalRule.NAME, "NodeJoin inserts " + Keys.describe(key));
  }

  @Test
  void a_generated_mutant_is_left_to_the_specification() throws IOException {
    Trace trace = ItfReader.readAll(Path.of("../traces", WITNESS + ".itf.json"));
    InstrumentedSystem system =
        (InstrumentedSystem) new MembershipFactory().start(trace.header(), trace.states().getFirst());
    ActionInstance heartbeat = new ActionInstance("SendHeartbeat", Map.of("p", Value.of("n1")));
    system.perform("NodeJoin", heartbeat.params());
    system.perform(heartbeat.action(), heartbeat.params());
    StoreEffects.Mutant mutant = system.effects().mutantsOf(heartbeat).stream()
        .filter(each -> each.name().equals("SendHeartbeat.wipes-primary")).findFirst().orElseThrow();

    StepResult result = mutant.during(() -> system.perform(heartbeat.action(), heartbeat.params()));

    assertThat(result).isInstanceOf(StepResult.Performed.class);
    assertThat(system.project()).containsEntry("term", Value.of(0));
  }
}
