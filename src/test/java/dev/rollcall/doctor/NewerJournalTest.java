package dev.rollcall.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.memory.MemoryStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewerJournalTest {
  @ParameterizedTest
  @CsvSource({"0, DAMAGED, skip it", "10, UNKNOWN, needs no repair"})
  void an_unknown_change_code_is_damage_only_if_no_newer_release_can_write_it(
      byte code, Defect.Kind kind, String advice) {
    Bytes known =
        new JournalEvent(1, "X", NodeId.of("a"), 1, 1, Optional.empty(), List.of(new Change.OfView(1))).encode();
    Bytes event = known.slice(0, known.length() - 1 - Long.BYTES).concat(Bytes.of(code));
    MemoryStore store = new MemoryStore();
    store.run(transaction -> transaction.setVersionstampedKey(new Keys("orders").journal(), Bytes.EMPTY, event));
    assertThat(new Doctor(store, "orders").examine().orElseThrow().defects()).singleElement().satisfies(defect -> {
      assertThat(defect.kind()).isEqualTo(kind);
      assertThat(defect.advice()).contains(advice);
      assertThat(defect.removable()).isFalse();
    });
  }
}
