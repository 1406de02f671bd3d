package dev.rollcall.tools.harness;

import static dev.rollcall.tools.mutants.MutantFactory.withStoreWrapper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.effects.StoreRulesTest;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.migration.MigrationFactory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a write to another layer is detected, even if it changes nothing in the store. */
class LayerRuleTest {
  private static final Keys KEYS = new Keys("replay");
  private static final Map<Layer, Bytes> ABSENT = Map.of(
      Layer.MEMBERSHIP, KEYS.node(NodeId.of("absent")),
      Layer.ACTORS, KEYS.actors().placement(ActorId.of("absent")),
      Layer.ELECTIONS, KEYS.elections().actors().placement(ActorId.of("absent")));

  private final LayerRule rule = new LayerRule(KEYS);
  private final Store store = rule.checked(new MemoryStore());

  private void step(Layer layer, Consumer<Transaction> writes) {
    rule.during("Step", layer, () -> {
      store.run(writes);
      return null;
    });
  }

  private static List<Consumer<Transaction>> writesOf(Bytes key) {
    return List.of(
        transaction -> transaction.set(key, Bytes.EMPTY),
        transaction -> transaction.clear(key),
        transaction -> transaction.clearRange(KeyRange.prefix(key)),
        transaction -> transaction.add(key, 0),
        transaction -> transaction.setVersionstampedKey(key, Bytes.EMPTY, Bytes.EMPTY));
  }

  /** Returns a mutant that clears an absent key of the given layer whenever it sets a key in the range. */
  private static SystemUnderTest.Factory clearing(Layer layer, KeyRange trigger, MembershipFactory factory) {
    return withStoreWrapper(factory, plain -> new InterceptedStore(plain, begun -> new ForwardingTransaction(begun) {
      @Override
      public void set(Bytes key, Bytes value) {
        super.set(key, value);
        if (trigger.contains(key)) {
          clear(ABSENT.get(layer));
        }
      }
    }));
  }

  @ParameterizedTest
  @EnumSource(Layer.class)
  void a_step_may_write_only_its_own_layer_and_the_journal(Layer layer) {
    writesOf(KEYS.journal()).forEach(write -> step(layer, write));
    ABSENT.forEach((owner, key) -> writesOf(key).forEach(write -> {
      if (owner == layer) {
        step(layer, write);
      } else {
        assertThatThrownBy(() -> step(layer, write)).hasMessageContainingAll(LayerRule.NAME, Keys.describe(key));
      }
    }));
  }

  @Test
  void a_range_that_begins_and_ends_in_its_layer_may_not_span_another() {
    KeyRange range = new KeyRange(KEYS.heartbeats().begin(), KEYS.nodes().end());
    assertThatThrownBy(() -> step(Layer.MEMBERSHIP, transaction -> transaction.clearRange(range)))
        .hasMessageContaining("cluster/replay/hosts belong to actors");
  }

  @Test
  void a_step_is_still_checked_after_a_concurrent_step_of_another_layer() {
    assertThatThrownBy(() -> step(Layer.ACTORS, outer -> {
      step(Layer.MEMBERSHIP, inner -> inner.clear(KEYS.primary()));
      outer.clear(KEYS.viewNumber());
    })).hasMessageContaining("clears cluster/replay/view_number");
  }

  @Test
  void replay_of_membership_alone_detects_a_write_to_actors() throws IOException {
    assertThat(StoreRulesTest.divergence(clearing(Layer.ACTORS, KEYS.nodes(), new MembershipFactory()), "MemberLeaves"))
        .contains(LayerRule.NAME, "NodeJoin clears cluster/replay/actors/absent");
  }

  @Test
  void replay_detects_an_action_of_actors_that_writes_to_membership() throws IOException {
    SystemUnderTest.Factory mutant = clearing(Layer.MEMBERSHIP, KEYS.actors().placements(), new MigrationFactory());
    assertThat(StoreRulesTest.divergence(mutant, "ForgottenActorComesBack"))
        .contains(LayerRule.NAME, "clears cluster/replay/nodes/absent, but it is an action of actors");
  }

  @Test
  void replay_detects_an_action_of_elections_that_writes_to_actors() throws IOException {
    SystemUnderTest.Factory mutant = clearing(
        Layer.ACTORS, KEYS.elections().actors().placements(), new MigrationFactory(ActorActions.OF_ELECTIONS));
    assertThat(StoreRulesTest.divergence(mutant, "ForgottenElectionGoesOn"))
        .contains(LayerRule.NAME, "clears cluster/replay/actors/absent, but it is an action of elections");
  }
}
