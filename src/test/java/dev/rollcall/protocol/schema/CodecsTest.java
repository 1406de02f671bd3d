package dev.rollcall.protocol.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorHost;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyValue;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

/** Checks that stored values survive a round trip and that malformed bytes are rejected. */
class CodecsTest {
  private static final Bytes KEY = KeyTuple.of("cluster", "c", "some", "key");

  /**
   * A value with its encoding and decoder. {@code flag} is the offset of a flag or enum byte in the encoding, or 0 if
   * there is none. Valid values of that byte are less than {@code legal}.
   */
  record EncodedValue(Object value, Bytes encoded, BiFunction<Bytes, Bytes, Object> decoder, int flag, int legal) {
    Object decode(Bytes bytes) {
      return decoder.apply(KEY, bytes);
    }
  }

  @Provide
  Arbitrary<EncodedValue> samples() {
    Arbitrary<Long> numbers = JournalEvents.POSITIVE;
    Arbitrary<Long> any = Arbitraries.longs();
    Arbitrary<NodeId> ids =
        Arbitraries.strings().withChars("n10.:_-Z").ofMinLength(1).ofMaxLength(128).map(NodeId::of);
    Arbitrary<String> addresses = Arbitraries.oneOf(
        Arbitraries.strings().ascii(), Arbitraries.of("", "höst:1", "\u0000", "日本", "\uD83D\uDE00"));
    return Arbitraries.oneOf(
        JournalEvents.records(numbers, addresses).map(r -> new EncodedValue(r, r.encode(), NodeRecord::decode, 1, 5)),
        Combinators.combine(numbers, numbers).as(Heartbeat::new)
            .map(h -> new EncodedValue(h, h.encode(), Heartbeat::decode, 0, 2)),
        Combinators.combine(numbers, numbers, numbers).as((v, i, c) -> new Suspicion(v, new Heartbeat(i, c)))
            .map(s -> new EncodedValue(s, s.encode(), Suspicion::decode, 0, 2)),
        Combinators.combine(any, any).as(UUID::new).map(Receipt::new)
            .map(r -> new EncodedValue(r, r.encode(), Receipt::decode, 0, 2)),
        Combinators.combine(numbers, any).as(Failures::new)
            .map(f -> new EncodedValue(f, f.encode(), Failures::decode, 0, 2)),
        Combinators.combine(numbers, Combinators.combine(ids, numbers, any).as(PrimaryRecord.Holder::new).optional())
            .as(PrimaryRecord::new).map(CodecsTest::sample),
        Combinators.combine(numbers, Combinators.combine(ids, numbers).as(ActorHost::new).optional())
            .as(PlacementRecord::new).map(p -> new EncodedValue(p, p.encode(), PlacementRecord::decode, 9, 2)),
        Combinators.combine(numbers, ids, Arbitraries.of(Kind.class), numbers, addresses).as(CodecsTest::sample),
        JournalEvents.any().map(e -> new EncodedValue(e, e.encode(), JournalEvent::decode, 0, 2)));
  }

  private static EncodedValue sample(PrimaryRecord record) {
    return new EncodedValue(record, record.encode(), PrimaryRecord::decode, 9, 2);
  }

  private static EncodedValue sample(long viewNumber, NodeId node, Kind kind, long incarnation, String address) {
    MembershipChange change = kind == Kind.JOINED
        ? new MembershipChange(viewNumber, node, kind, incarnation, address, Tags.of(Map.of("zone", address)))
        : new MembershipChange(viewNumber, node, kind, incarnation);
    return new EncodedValue(change, ChangeLog.encode(change),
        (key, value) -> ChangeLog.decode(new Keys("c"), viewNumber, new KeyValue(key, value)), 1, 4);
  }

  @Property
  void every_value_survives_an_encoding_round_trip(@ForAll("samples") EncodedValue sample) {
    assertThat(sample.decode(sample.encoded())).isEqualTo(sample.value());
  }

  @Property(tries = 200)
  void a_truncated_value_is_reported_as_damaged(@ForAll("samples") EncodedValue sample) {
    for (int length = 0; length < sample.encoded().length(); length++) {
      assertDamaged(sample, sample.encoded().slice(0, length));
    }
  }

  @Property(tries = 200)
  void a_value_with_trailing_bytes_is_reported_as_damaged(
      @ForAll("samples") EncodedValue sample, @ForAll byte first, @ForAll byte[] more) {
    assertDamaged(sample, sample.encoded().concat(Bytes.of(first)).concat(Bytes.of(more)));
  }

  @Property
  void a_value_with_an_unknown_version_is_reported_as_damaged(
      @ForAll("samples") EncodedValue sample, @ForAll byte version) {
    if (version != 1 && version != sample.encoded().get(0)) {
      assertDamaged(sample, replace(sample.encoded(), 0, version));
    }
  }

  @Property
  void an_out_of_range_flag_or_state_is_reported_as_damaged(@ForAll("samples") EncodedValue sample,
      @ForAll @IntRange(max = 255) int code) {
    if (sample.flag() > 0 && code >= sample.legal()) {
      assertDamaged(sample, replace(sample.encoded(), sample.flag(), (byte) code));
    }
  }

  @Property
  void a_record_is_reported_as_damaged_if_the_presence_flag_of_its_optional_field_is_flipped(
      @ForAll("samples") EncodedValue sample) {
    if (sample.value() instanceof PlacementRecord placement) {
      int flipped = placement.host().isPresent() ? 0 : 1;
      assertDamaged(sample, replace(sample.encoded(), sample.flag(), (byte) flipped));
    } else if (sample.value() instanceof PrimaryRecord record) {
      int flipped = record.holder().isPresent() ? 0 : 1;
      assertDamaged(sample, replace(sample.encoded(), sample.flag(), (byte) flipped));
    }
  }

  /** Stores and journals may still contain node records in encoding version 1. */
  @Property
  void a_node_record_from_an_earlier_release_can_be_decoded(@ForAll @LongRange(min = 1) long incarnation,
      @ForAll byte[] more) {
    Bytes old = Bytes.of((byte) 1, (byte) 2).concat(Bytes.bigEndian(incarnation)).concat(Bytes.bigEndian(3))
        .concat(Bytes.utf8("h:1"));
    NodeRecord record = new NodeRecord(NodeState.ACTIVE, incarnation, "h:1", Optional.empty(), Tags.NONE);
    assertThat(NodeRecord.decode(KEY, old)).isEqualTo(record);
    assertThat(NodeRecord.decode(KEY, record.encode())).as("written again").isEqualTo(record);
    if (more.length > 0) {
      assertThatThrownBy(() -> NodeRecord.decode(KEY, old.concat(Bytes.of(more))))
          .isInstanceOf(DamagedValueException.class);
    }
  }

  @Test
  void unsorted_or_oversized_tags_are_reported_as_damaged() {
    Bytes tagged =
        new NodeRecord(NodeState.ACTIVE, 1, "", Optional.empty(), Tags.of(Map.of("a", "1", "b", "2"))).encode();
    int nameOfLast = tagged.length() - 10;
    for (char name : new char[] {'a', 'A'}) {
      assertThatThrownBy(() -> NodeRecord.decode(KEY, replace(tagged, nameOfLast, (byte) name)))
          .isInstanceOf(DamagedValueException.class)
          .hasMessageContaining("tag '" + name + "' is out of order after 'a'");
    }
    Bytes one = new NodeRecord(NodeState.ACTIVE, 1, "", Optional.empty(), Tags.of(Map.of("", ""))).encode();
    Bytes tooLong = one.slice(0, one.length() - 8).concat(Bytes.bigEndian(1025)).concat(Bytes.utf8("x".repeat(1025)));
    assertThatThrownBy(() -> NodeRecord.decode(KEY, tooLong)).isInstanceOf(DamagedValueException.class)
        .hasMessageContaining("1025 bytes").hasMessageContaining("1024");
  }

  @Property
  void a_value_with_one_corrupted_byte_either_fails_to_decode_or_reencodes_to_the_same_bytes(
      @ForAll("samples") EncodedValue sample, @ForAll @IntRange(max = 10_000) int index, @ForAll byte with) {
    Bytes changed = replace(sample.encoded(), index % sample.encoded().length(), with);
    assertDamagedOrEncodesToItself(sample, changed);
  }

  @Property
  void random_bytes_either_fail_to_decode_or_reencode_to_the_same_bytes(
      @ForAll("samples") EncodedValue sample, @ForAll byte[] bytes) {
    assertDamagedOrEncodesToItself(sample, Bytes.of(sample.encoded().get(0)).concat(Bytes.of(bytes)));
  }

  private static void assertDamagedOrEncodesToItself(EncodedValue sample, Bytes value) {
    Optional<Object> decoded;
    try {
      decoded = Optional.of(sample.decode(value));
    } catch (DamagedValueException e) {
      decoded = Optional.empty();
    }
    decoded.ifPresent(object -> assertThat(encode(object)).isEqualTo(value));
  }

  @Property(tries = 100)
  void a_primary_record_with_an_invalid_node_id_is_reported_as_damaged(@ForAll("samples") EncodedValue sample) {
    if (sample.value() instanceof PrimaryRecord record && record.holder().isPresent()) {
      assertDamaged(sample, replace(sample.encoded(), sample.encoded().length() - 1, (byte) '/'));
      assertDamaged(sample, replace(sample.encoded(), sample.encoded().length() - 1, (byte) 0xc3));
    }
  }

  private static void assertDamaged(EncodedValue sample, Bytes bytes) {
    assertThatThrownBy(() -> sample.decode(bytes)).isInstanceOf(DamagedValueException.class)
        .hasMessageContaining("'cluster/c/some/key'")
        .satisfies(e -> assertThat(((DamagedValueException) e).key()).isEqualTo(KEY));
  }

  private static Bytes replace(Bytes bytes, int index, byte with) {
    byte[] copy = bytes.toByteArray();
    copy[index] = with;
    return Bytes.of(copy);
  }

  private static Bytes encode(Object value) {
    return switch (value) {
      case NodeRecord record -> record.encode();
      case Heartbeat heartbeat -> heartbeat.encode();
      case Suspicion suspicion -> suspicion.encode();
      case Receipt receipt -> receipt.encode();
      case Failures failures -> failures.encode();
      case JournalEvent event -> event.encode();
      case PlacementRecord placement -> placement.encode();
      case MembershipChange change -> ChangeLog.encode(change);
      default -> ((PrimaryRecord) value).encode();
    };
  }
}
