package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how journal validation treats the changes of entries of any kind. */
class StoreVariablesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final StoreVariables store = new StoreVariables(
      List.of(A, B), new JournalSnapshot(Versionstamp.NONE, 0, List.of(eviction(A, Optional.of(7L)))));

  private static Change eviction(NodeId node, Optional<Long> incarnation) {
    return new Change.OfEntry<>(Kinds.EVICTION, List.of(node), incarnation);
  }

  private static JournalEvent event(Change... changes) {
    return new JournalEvent(0, "PrimaryResign", A, 0, 0, Optional.empty(), List.of(changes));
  }

  @Test
  void entries_follow_the_snapshot_and_then_the_events() {
    assertThat(store.get(Kinds.EVICTION, A)).contains(7L);
    assertThat(store.get(Kinds.FAILURES, A)).isEmpty();
    store.apply(event(eviction(A, Optional.empty()), eviction(B, Optional.of(8L))));
    assertThat(store.get(Kinds.EVICTION, A)).isEmpty();
    assertThat(store.get(Kinds.EVICTION, B)).contains(8L);
  }

  @Test
  void a_node_in_the_key_of_an_entry_is_a_node_of_the_journal() {
    assertThat(JournalValidator.nodes(event(eviction(B, Optional.empty())))).containsExactly(A, B);
  }

  @Test
  void an_event_with_entries_of_a_kind_that_is_not_journaled_is_rejected() {
    JournalEvent event = event(eviction(A, Optional.empty()), eviction(B, Optional.empty()));
    assertThatThrownBy(new EventNumbers(event, store)::check)
        .hasMessageStartingWith("no step journals evictions/a\n");
  }
}
