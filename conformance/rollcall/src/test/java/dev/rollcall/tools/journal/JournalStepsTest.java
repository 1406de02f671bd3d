package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that a rule which is not part of the specification says where it is. */
class JournalStepsTest {
  private static final NodeId NODE = NodeId.of("a");

  private static void assertIsRejected(Change change, String reason, Class<?> owner) {
    JournalEvent join = new JournalEvent(0, "NodeJoin", NODE, 0, 7, Optional.empty(), List.of(change));
    assertThatThrownBy(() -> new JournalSteps(List.of(NODE), JournalSnapshot.EMPTY).next(join))
        .hasMessageContainingAll(reason + "\nThis rule is in " + owner.getName(), "A new or changed action");
  }

  @Test
  void a_rule_on_an_event_names_its_class() {
    assertIsRejected(new Change.OfView(1), "writes no heartbeat", EventNumbers.class);
  }

  @Test
  void the_rule_on_the_resulting_store_names_its_class() {
    assertIsRejected(new Change.OfHeartbeat(NODE, Optional.of(new Heartbeat(7, 1))), "does not match its record",
        StoreVariables.class);
  }
}
