package dev.rollcall.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ControlCharactersTest {
  private final MemoryStore store = new MemoryStore();

  private ClusterMember start() {
    return ClusterMember.builder("orders", NodeId.of("n1"), store).config(TestMembers.LONG_LEASE).address("a\nb")
        .start();
  }

  @Test
  void only_control_characters_are_escaped() {
    assertThat(ControlCharacters.escape("ü \\\r\n\u001b\u007f\u009b")).isEqualTo("ü \\\\x0d\\x0a\\x1b\\x7f\\x9b");
  }

  @Test
  void invalid_names_and_damaged_data_are_escaped_in_messages() {
    assertThatThrownBy(() -> NodeId.of("a\nb")).hasMessageContaining("a\\x0ab");
    assertThatThrownBy(() -> new Keys("a\nb")).hasMessageContaining("a\\x0ab");
    assertThat(Damage.of(Bytes.utf8("\2a\nb\0"), "tag 'c\nd'")).hasMessageContainingAll("a\\x0ab", "c\\x0ad");
  }

  @Test
  void the_name_of_a_lock_is_escaped_only_in_messages() {
    try (ClusterMember member = start()) {
      member.join().join();
      ClusterLock.Held held = member.lock("a\nb").acquireAsync().join();
      assertThatThrownBy(() -> member.lock("a\nb").acquire(Duration.ofMillis(1)))
          .hasMessageContaining("the lock a\\x0ab").hasMessageNotContaining("\n");
      assertThat(member.lock("a\nb").name()).isEqualTo("a\nb");
      held.close();
    }
  }

  @Test
  void the_address_of_another_process_is_escaped_in_the_reason_for_waiting() {
    try (ClusterMember first = start(); ClusterMember second = start()) {
      first.join().join();
      second.join();
      await("it waits for the other process").until(() -> second.health().waitingFor().orElse("").contains("address"));
      assertThat(second.health().waitingFor().orElseThrow()).contains("address a\\x0ab");
    }
  }
}
