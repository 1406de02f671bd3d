package dev.rollcall.protocol.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.repository.SchemaPage;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Versionstamp;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the example bytes in docs/formats.md. A failure means that the storage format changed. */
class SchemaPageTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final ActorId A1 = ActorId.of("a1");
  private static final ActorId E1 = ActorId.of("e1");
  private static final ActorHost HOST = new ActorHost(N1, 7);
  private static final Bytes STAMP = new Versionstamp(9, 0).toBytes().concat(Bytes.of(new byte[2]));

  private final SchemaPage page = SchemaPage.read();
  private final Keys keys = new Keys("orders");
  private final ActorKeys elections = keys.elections().actors();

  SchemaPageTest() throws IOException {}

  @Test
  void key_encodings_match_the_documentation() {
    Map<String, String> shown = page.table("Keys").stream()
        .collect(
            Collectors.toMap(row -> SchemaPage.codes(row.get(0)).get(0), row -> SchemaPage.codes(row.get(1)).get(0)));
    Stream<Bytes> entries = Kinds.all().stream().filter(EntryKind.class::isInstance).map(kind -> keys.key(kind,
        IntStream.rangeClosed(1, kind.parts().size()).mapToObj(i -> NodeId.of("n" + i)).toList()));
    Map<String, String> actual = Stream.concat(entries, Stream.of(keys.node(N1), keys.heartbeat(N1),
        keys.suspicion(N1, N2), keys.viewNumber(), keys.change(5), keys.primary(), keys.actors().placement(A1),
        keys.actors().placed(HOST, A1), keys.actors().host(HOST), keys.actors().arrival(HOST, A1),
        keys.actors().arrived(N1), keys.actors().vacated(1000, A1), keys.actors().epochFloor(),
        elections.placement(E1), elections.placed(HOST, E1), elections.host(HOST), elections.vacated(1000, E1),
        elections.epochFloor(), elections.vacancies(), elections.vacancies(ActorKeys.groupOf(E1)),
        waiter(elections, E1, HOST), elections.wakeups(HOST).begin().concat(STAMP).concat(ActorKeys.encoded(E1)),
        elections.woken(N1), new Departures(keys, Layer.MEMBERSHIP).key(N1, 7),
        new Departures(keys, Layer.ELECTIONS).key(N1, 7)))
        .collect(Collectors.toMap(Keys::describe, SchemaPageTest::hex));
    assertThat(actual).isEqualTo(shown);
  }

  @Test
  void value_encodings_match_the_documentation() {
    Map<String, String> shown = page.table("Values").stream()
        .collect(Collectors.toMap(row -> row.get(0), row -> SchemaPage.codes(row.get(2)).get(0)));
    Map<String, String> actual = new HashMap<>();
    actual.put("number", hex(StoredNumber.encode(5)));
    actual.put("node record", hex(new NodeRecord(
        NodeState.ACTIVE, 7, "h:1", Optional.of(Duration.ofSeconds(10)), Tags.of(Map.of("rack", "r7"))).encode()));
    actual.put("time", hex(Departures.encode(1000)));
    actual.put("heartbeat", hex(new Heartbeat(7, 258).encode()));
    actual.put("suspicion", hex(new Suspicion(8, new Heartbeat(7, 258)).encode()));
    actual.put("receipt", hex(new Receipt(new UUID(1, 2)).encode()));
    actual.put("failures", hex(new Failures(4, 1000).encode()));
    actual.put("availability", hex(new Availability(7, Availability.State.FAILING, true).encode()));
    actual.put("required progress", hex(new RequiredProgress(7, 5, 258).encode()));
    actual.put("strategy", hex(new StatedStrategy(7, new LeastLoaded().toString()).encode()));
    actual.put("change, joined", hex(ChangeLog.encode(
        new MembershipChange(5, N1, Kind.JOINED, 7, "h:1", Tags.of(Map.of("rack", "r7"))))));
    actual.put("change, other", hex(ChangeLog.encode(new MembershipChange(5, N1, Kind.FAILED, 7))));
    actual.put("primary, vacant", hex(new PrimaryRecord(3, Optional.empty()).encode()));
    actual.put("primary, held", hex(new PrimaryRecord(3, Optional.of(new PrimaryRecord.Holder(N1, 7, 1000))).encode()));
    actual.put("placement, vacant", hex(new PlacementRecord(3, Optional.empty()).encode()));
    actual.put("placement, held", hex(new PlacementRecord(3, Optional.of(HOST)).encode()));
    actual.put("counter", hex(Bytes.littleEndian(258)));
    assertThat(actual).isEqualTo(shown);
  }

  @Test
  void node_state_codes_match_the_documentation() {
    String shown = List.of(NodeState.JOINING, NodeState.ACTIVE, NodeState.LEAVING, NodeState.FAILED).stream()
        .map(
            state -> new NodeRecord(state, 1, "", Optional.empty(), Tags.NONE).encode().get(1) + " " + state.specName())
        .collect(Collectors.joining(", ", "States: ", "."));
    assertThat(page.text()).contains(shown);
  }

  @Test
  void the_descriptions_of_the_built_in_strategies_match_the_documentation() {
    assertThat(page.text()).contains("`" + new LeastLoaded(17).toString().replace("17", "LIMIT") + "`",
        "`" + LeastLoaded.byCapacity("TAG") + "`", "`" + LeastLoaded.acrossZones("TAG") + "`");
  }

  @Test
  void the_maximum_key_length_matches_the_documentation() {
    NodeId longest = NodeId.of("n".repeat(128));
    Keys longestKeys = new Keys("c".repeat(128));
    int length = waiter(longestKeys.elections().actors(), ActorId.of(longest.value()),
        new ActorHost(longest, Long.MAX_VALUE)).length();
    assertThat(length).isGreaterThan(longestKeys.suspicion(longest, longest).length())
        .isGreaterThan(longestKeys.actors().arrival(
            new ActorHost(longest, Long.MAX_VALUE), ActorId.of(longest.value())).length());
    assertThat(page.text()).contains("at most " + length + " bytes");
  }

  @Test
  void the_format_number_matches_the_documentation() {
    assertThat(page.text()).contains("`format` holds " + WritableRegistry.FORMAT + ".");
  }

  private static String hex(Bytes bytes) {
    return java.util.HexFormat.of().formatHex(bytes.toByteArray());
  }

  private static Bytes waiter(ActorKeys keys, ActorId election, ActorHost process) {
    return keys.waiters(election).begin().concat(STAMP).concat(ActorKeys.encoded(process));
  }
}
