package dev.rollcall.protocol.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.store.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class JournalEventTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  @Provide
  Arbitrary<JournalEvent> events() {
    return JournalEvents.any();
  }

  @Property
  void the_timestamp_can_be_read_from_a_truncated_event_of_any_version(
      @ForAll("events") JournalEvent event, @ForAll byte version) {
    Bytes encoded = event.encode();
    assertThat(JournalEvent.millisOf(encoded)).hasValue(event.millis());
    Bytes cut = Bytes.of(version).concat(encoded.slice(1, 9));
    assertThat(JournalEvent.millisOf(cut)).hasValue(event.millis());
    assertThat(JournalEvent.millisOf(cut.slice(0, 8))).isEmpty();
  }

  /** The encoding must not change, because stored events must stay readable. */
  @Test
  void the_event_encoding_matches_the_documentation() throws IOException {
    JournalEvent event = new JournalEvent(1_000, "MarkNodeFailed", A, 3, 3, Optional.of(B), List.of(
        new Change.OfRecord(B, Optional.of(new NodeRecord(NodeState.FAILED, 2, "b:1",
            Optional.of(Duration.ofSeconds(10)), Tags.of(Map.of("rack", "r7"))))),
        new Change.OfHeartbeat(B, Optional.empty()), new Change.OfView(4)));
    String expected = "01 00000000000003e8"
        + " 000000000000000e 4d61726b4e6f64654661696c6564" + " 0000000000000001 61"
        + " 0000000000000003 0000000000000003" + " 01 0000000000000001 62" + " 03"
        + " 01 0000000000000001 62 01 000000000000003b 02 04 0000000000000002 0000000000000003 623a31"
        + " 00000002540be400 0000000000000001 0000000000000004 7261636b 0000000000000002 7237"
        + " 02 0000000000000001 62 00"
        + " 04 0000000000000004";
    assertThat(HexFormat.of().formatHex(event.encode().toByteArray())).isEqualTo(expected.replace(" ", ""));
    assertThat(Files.readString(Path.of("../docs/formats.md")).replaceAll("\\s+", " ")).contains(expected);
  }

  /** Journal events stay in the store across upgrades, so newer releases must be able to read them. */
  @Test
  void an_event_from_an_earlier_release_can_be_decoded() {
    String old = "01 00000000000003e8" + "000000000000000e 4d61726b4e6f64654661696c6564" + "0000000000000001 61"
        + "0000000000000001 0000000000000001" + "01 0000000000000001 62" + "03"
        + "01 0000000000000001 62 01 0000000000000015 01 04 0000000000000002 0000000000000003 623a31"
        + "02 0000000000000001 62 00" + "04 0000000000000004";
    Bytes value = Bytes.of(HexFormat.of().parseHex(old.replace(" ", "")));
    assertThat(JournalEvent.decode(Bytes.utf8("k"), value)).isEqualTo(
        new JournalEvent(1_000, "MarkNodeFailed", A, 1, 1, Optional.of(B), List.of(
            new Change.OfRecord(B,
                Optional.of(new NodeRecord(NodeState.FAILED, 2, "b:1", Optional.empty(), Tags.NONE))),
            new Change.OfHeartbeat(B, Optional.empty()), new Change.OfView(4))));
  }

  @Test
  void a_journal_event_with_an_unknown_change_type_is_attributed_to_a_newer_release() {
    Bytes value = new JournalEvent(1, "X", A, 1, 1, Optional.empty(), List.of(new Change.OfView(1))).encode();
    Bytes other = value.slice(0, value.length() - 9).concat(Bytes.of((byte) 99)).concat(Bytes.bigEndian(1));
    assertThatThrownBy(() -> JournalEvent.decode(Bytes.utf8("k"), other)).isInstanceOf(DamagedValueException.class)
        .hasMessageContaining("'k': no change has code 99 in this release, so a newer release wrote the event");
  }

  @Test
  void a_change_of_an_entry_is_encoded_with_the_name_of_its_kind() {
    Change change = new Change.OfEntry<>(Kinds.EVICTION, List.of(B), Optional.of(7L));
    Bytes value = new JournalEvent(1, "X", A, 1, 1, Optional.empty(), List.of(change)).encode();
    String expected =
        "09 0000000000000009 6576696374696f6e73 0000000000000001 62 01 0000000000000009 010000000000000007";
    assertThat(HexFormat.of().formatHex(value.toByteArray())).endsWith(expected.replace(" ", ""));
    Bytes renamed = Bytes.utf8(value.toUtf8().replace("evictions", "overrides"));
    assertThatThrownBy(() -> JournalEvent.decode(Bytes.utf8("k"), renamed)).isInstanceOf(DamagedValueException.class)
        .hasMessageContaining("no kind of entry is named 'overrides' in this release, so a newer release wrote");
  }

  @Test
  void an_election_change_is_encoded_as_an_actor_change_with_a_prefix_byte() {
    Change change = new Change.OfForgotten(ActorId.of("e"), 3);
    Bytes ofActor = new JournalEvent(1, "X", A, 1, 1, Optional.empty(), List.of(change)).encode();
    Bytes ofElection =
        new JournalEvent(1, "X", A, 1, 1, Optional.empty(), List.of(new Change.OfElection(change))).encode();
    int place = ofActor.length() - 18;
    assertThat(ofElection)
        .isEqualTo(ofActor.slice(0, place).concat(Bytes.of((byte) 8)).concat(ofActor.slice(place, ofActor.length())));
    for (byte other : new byte[] {4, 8, 99}) {
      Bytes wrong = ofElection.slice(0, place + 1).concat(Bytes.of(other)).concat(Bytes.bigEndian(1));
      assertThatThrownBy(() -> JournalEvent.decode(Bytes.utf8("k"), wrong)).isInstanceOf(DamagedValueException.class)
          .hasMessageContaining("'k': no change of an election has code " + other);
    }
  }

  @Test
  void an_event_with_more_than_255_changes_is_rejected() {
    List<Change> many = Collections.nCopies(256, new Change.OfView(1));
    assertThatThrownBy(() -> new JournalEvent(1, "X", A, 1, 1, Optional.empty(), many))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("256");
  }
}
