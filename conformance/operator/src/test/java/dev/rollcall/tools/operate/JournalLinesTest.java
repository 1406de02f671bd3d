package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.store.Versionstamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JournalLinesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private static String line(Change... changes) {
    JournalEvent event = new JournalEvent(1_000, "X", A, 0, 1, Optional.empty(), List.of(changes));
    return JournalLines.line(new JournalEntry(new Versionstamp(7, 0), event));
  }

  private static void assertChange(Change change, String json) {
    assertThat(line(change)).endsWith("\"changes\":[" + json + "]}");
  }

  @Test
  void a_journal_line_matches_the_documented_example() throws IOException {
    JournalEvent event = new JournalEvent(1_000, "MarkNodeFailed", A, 3, 3, Optional.of(B), List.of(
        new Change.OfRecord(B, Optional.of(new NodeRecord(NodeState.FAILED, 2, "b:1",
            Optional.of(Duration.ofSeconds(10)), Tags.of(Map.of("rack", "r7"))))),
        new Change.OfHeartbeat(B, Optional.empty()), new Change.OfView(4)));
    String line = JournalLines.line(new JournalEntry(new Versionstamp(0x1a2b, 3), event));
    assertThat(Files.readString(Path.of("../../docs/formats.md")).replaceAll("\\s+", ""))
        .contains(line.replace(" ", ""));
  }

  @Test
  void each_kind_of_store_change_in_a_journal_event_is_written_with_the_expected_json_fields() {
    assertChange(new Change.OfRecord(A, Optional.empty()), "{\"kind\":\"record\",\"node\":\"a\",\"state\":\"Left\"}");
    assertChange(
        new Change.OfRecord(A, Optional.of(new NodeRecord(NodeState.ACTIVE, 2, "h", Optional.empty(), Tags.NONE))),
        "{\"kind\":\"record\",\"node\":\"a\",\"state\":\"Active\",\"incarnation\":2,\"address\":\"h\",\"tags\":{}}");
    assertChange(new Change.OfHeartbeat(A, Optional.empty()), "{\"kind\":\"withdrawal\",\"node\":\"a\"}");
    assertChange(new Change.OfHeartbeat(A, Optional.of(new Heartbeat(2, 3))),
        "{\"kind\":\"heartbeat\",\"node\":\"a\",\"incarnation\":2,\"counter\":3}");
    assertChange(new Change.OfSuspicion(A, B, new Suspicion(1, new Heartbeat(2, 3))),
        "{\"kind\":\"suspicion\",\"target\":\"a\",\"voter\":\"b\",\"voterIncarnation\":1,\"seenIncarnation\":2,"
            + "\"seenCounter\":3}");
    assertChange(new Change.OfView(4), "{\"kind\":\"view\",\"number\":4}");
    assertChange(new Change.OfPrimary(new PrimaryRecord(5, Optional.empty())), "{\"kind\":\"primary\",\"term\":5}");
    assertChange(new Change.OfPrimary(new PrimaryRecord(5, Optional.of(new PrimaryRecord.Holder(A, 2, 9)))),
        "{\"kind\":\"primary\",\"term\":5,\"holder\":\"a\",\"incarnation\":2}");
    assertChange(new Change.OfPlacement(ActorId.of("x"), new PlacementRecord(3, Optional.empty()), false),
        "{\"kind\":\"placement\",\"actor\":\"x\",\"epoch\":3}");
    assertChange(new Change.OfPlacement(
        ActorId.of("x"), new PlacementRecord(3, Optional.of(new ActorHost(A, 2))), true),
        "{\"kind\":\"placement\",\"actor\":\"x\",\"epoch\":3,\"host\":\"a\",\"incarnation\":2,\"arriving\":true}");
    assertChange(new Change.OfForgotten(ActorId.of("x"), 3),
        "{\"kind\":\"forgotten\",\"actor\":\"x\",\"epochFloor\":3}");
    assertChange(new Change.OfElection(new Change.OfForgotten(ActorId.of("x"), 3)),
        "{\"kind\":\"election\",\"change\":{\"kind\":\"forgotten\",\"actor\":\"x\",\"epochFloor\":3}}");
  }

  @Test
  void election_changes_survive_a_round_trip_through_json() {
    List<Change> changes = List.of(
        new Change.OfElection(new Change.OfForgotten(ActorId.of("x"), 3)),
        new Change.OfElection(new Change.OfPlacement(
            ActorId.of("x"), new PlacementRecord(3, Optional.of(new ActorHost(A, 2))), false)));
    String line = line(changes.toArray(Change[]::new));
    assertThat(JournalLines.entry(line).event().changes()).isEqualTo(changes);
    assertThatThrownBy(() -> JournalLines.entry(line.replace("forgotten", "view").replace("epochFloor", "number")))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("an election has a placement");
  }

  @Test
  void changes_of_entries_survive_a_round_trip_through_json() {
    Change put = new Change.OfEntry<>(Kinds.EVICTION, List.of(B), Optional.of(7L));
    Change clear = new Change.OfEntry<>(Kinds.INCARNATION, List.of(), Optional.empty());
    assertChange(put, "{\"kind\":\"entry\",\"key\":\"evictions/b\",\"value\":\"010000000000000007\"}");
    assertChange(clear, "{\"kind\":\"entry\",\"key\":\"incarnation\"}");
    assertThat(JournalLines.entry(line(put, clear)).event().changes()).containsExactly(put, clear);
  }

  @ParameterizedTest
  @CsvSource({"evictions, overrides, a newer release", "entry, other, a newer release", "/b, /b/c, consists of [NODE]",
      "010000000000000007, 01, ends after 1 bytes"})
  void a_change_of_an_entry_that_fits_no_declared_kind_is_rejected(String part, String instead, String message) {
    String line = line(new Change.OfEntry<>(Kinds.EVICTION, List.of(B), Optional.of(7L))).replace(part, instead);
    assertThatThrownBy(() -> JournalLines.entry(line)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void non_ascii_characters_and_line_breaks_are_escaped() {
    String line = line(new Change.OfRecord(A,
        Optional.of(new NodeRecord(NodeState.ACTIVE, 2, "höst\n\u2028", Optional.empty(), Tags.NONE))));
    assertThat(line).matches("[ -~]*").contains("h\\u00F6st\\n\\u2028");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1970-01-01T00:00:01Z", "1970-01-01 00:00:01Z", "1970-01-01 00:00:01.000 +00:00",
      "1970-01-01T02:00:01+0200", "1969-12-31t19:00:01-05"})
  void alternative_timestamp_formats_parse_to_the_same_instant(String time) {
    String line = line().replace("1970-01-01T00:00:01Z", time);
    assertThat(JournalLines.entry(line).event().millis()).isEqualTo(1_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1970-01-01T00:00:01", "01/02/2026 03:04", "now", ""})
  void an_ambiguous_timestamp_is_rejected_with_an_example(String time) {
    String line = line().replace("1970-01-01T00:00:01Z", time);
    assertThatThrownBy(() -> JournalLines.entry(line)).isInstanceOf(IllegalArgumentException.class)
        .hasMessage("\"time\" is not a time with an offset, such as 2026-01-02T03:04:05Z: " + time);
  }

  @Test
  void a_line_with_two_events_is_rejected() {
    assertThatThrownBy(() -> JournalLines.entry(line() + line())).isInstanceOf(IllegalArgumentException.class)
        .hasMessage("not JSON: something follows the end of the JSON value");
  }

  @Property(tries = 1000)
  void a_corrupted_line_is_either_parsed_or_rejected_with_a_message(
      @ForAll @IntRange(max = 200) int at, @ForAll @IntRange(max = 3) int lost, @ForAll char inserted) {
    StringBuilder line = new StringBuilder(line(
        new Change.OfRecord(A, Optional.of(new NodeRecord(NodeState.ACTIVE, 2, "h", Optional.empty(), Tags.NONE))),
        new Change.OfView(4)));
    line.replace(at, Math.min(at + lost, line.length()), String.valueOf(inserted));
    try {
      assertThat(JournalLines.entry(line.toString()).event().changes()).isNotNull();
    } catch (IllegalArgumentException | DateTimeException e) {
      assertThat(e.getMessage()).isNotBlank();
    }
  }

  @Test
  void the_text_of_a_versionstamp_preserves_its_value_and_order() {
    Versionstamp last = new Versionstamp(Long.MAX_VALUE, 0xffff);
    assertThat(JournalLines.versionstamp(JournalLines.text(last))).isEqualTo(last);
    assertThat(JournalLines.text(new Versionstamp(9, 0xffff))).isLessThan(JournalLines.text(new Versionstamp(16, 0)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "00000000000000000", "0000000000000000000g", "80000000000000000000",
      "0000000000000000000000"})
  void a_malformed_versionstamp_is_rejected(String text) {
    assertThatThrownBy(() -> JournalLines.versionstamp(text)).isInstanceOf(IllegalArgumentException.class);
  }
}
