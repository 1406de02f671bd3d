package dev.rollcall.doctor;

import static dev.rollcall.doctor.DoctorTest.A;
import static dev.rollcall.doctor.DoctorTest.AT_A;
import static dev.rollcall.doctor.DoctorTest.KEYS;
import static dev.rollcall.doctor.DoctorTest.REST;
import static org.assertj.core.api.Assertions.assertThat;

import com.apple.foundationdb.tuple.Tuple;
import com.apple.foundationdb.tuple.Versionstamp;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Availability;
import dev.rollcall.protocol.schema.Departures;
import dev.rollcall.protocol.schema.EntryKind;
import dev.rollcall.protocol.schema.Failures;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.RequiredProgress;
import dev.rollcall.protocol.schema.StatedStrategy;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Fuzzes the doctor with keys that are almost valid, so that they reach the checks of each kind. */
class MalformedKeysTest {
  private static final MemorySnapshot HEALTHY = healthyCluster();

  private static MemorySnapshot healthyCluster() {
    MemoryStore store = new MemoryStore();
    StoreFixture.commit(store, DoctorTest::write);
    StoreFixture.commit(store, MalformedKeysTest::writeAdvice);
    return store.snapshot();
  }

  private static void writeAdvice(Transaction transaction) {
    WritableRegistry registry = Registry.writable(transaction, KEYS);
    Kinds.FAILURES.put(registry, new Failures(1, 0), A);
    Kinds.EVICTION.put(registry, 1L, A);
    Kinds.AVAILABILITY.put(registry, new Availability(1, Availability.State.OPEN, true), A);
    Kinds.REQUIRED.put(registry, new RequiredProgress(1, 2, 3), A);
    Kinds.STRATEGY.put(registry, new StatedStrategy(1, "custom"), A);
    transaction.set(new Departures(KEYS, Layer.MEMBERSHIP).key(A, 1), Departures.encode(0));
    ActorKeys elections = KEYS.elections().actors();
    transaction.setVersionstampedKey(elections.waiters(REST).begin(), ActorKeys.encoded(AT_A), Bytes.EMPTY);
    transaction.setVersionstampedKey(elections.wakeups(AT_A).begin(), ActorKeys.encoded(REST), Bytes.EMPTY);
    transaction.add(elections.woken(A), 1);
  }

  /** Elements of every type that keys use, with values at their limits, and of types that no key uses. */
  @Provide
  Arbitrary<Object> elements() {
    return Arbitraries.oneOf(Arbitraries.longs(), Arbitraries.longs().between(-1, ActorKeys.GROUPS),
        Arbitraries.strings().withCharRange('\u0000', '\uD7FF').ofMaxLength(300),
        Arbitraries.of(Kinds.all()).map(KeyKind::name),
        Arbitraries.<Object>of("a", "elections", true, 0.5, Tuple.from("a"), Versionstamp.complete(new byte[10])));
  }

  /** The keys of new entries need no sample, because all entries share their code. */
  @Test
  void the_valid_keys_include_each_kind() {
    assertThat(new Doctor(new MemoryStore(HEALTHY), KEYS.cluster()).examine().orElseThrow().defects()).isEmpty();
    assertThat(HEALTHY).map(entry -> StoredKey.of(KEYS, entry.key()).orElseThrow().kind())
        .containsAll(Kinds.all().stream().filter(kind -> !(kind instanceof EntryKind)).toList());
  }

  @Property(tries = 300)
  void the_doctor_never_throws_on_a_key_that_is_cut_short_or_has_one_element_replaced(
      @ForAll @IntRange(min = 1, max = 64) int missingBytes, @ForAll("elements") Object element) {
    MemoryStore store = new MemoryStore(HEALTHY);
    StoreFixture.commit(store, transaction -> HEALTHY.forEach(entry -> alterations(entry.key(), missingBytes, element)
        .filter(key -> KEYS.all().contains(key) && HEALTHY.get(key) == null)
        .forEach(key -> transaction.set(key, entry.value()))));
    Doctor doctor = new Doctor(store, KEYS.cluster());

    Examination examination = doctor.examine().orElseThrow();

    assertThat(examination.entries()).isEqualTo(store.snapshot().size());
    examination.defects().stream().filter(Defect::removable).forEach(doctor::remove);
  }

  private static Stream<Bytes> alterations(Bytes key, int missingBytes, Object element) {
    List<Object> valid = Tuple.fromBytes(key.toByteArray()).getItems();
    Stream<Bytes> replaced = IntStream.range(0, valid.size()).mapToObj(position -> {
      List<Object> elements = new ArrayList<>(valid);
      elements.set(position, element);
      return Bytes.of(Tuple.fromList(elements).pack());
    });
    return Stream.concat(Stream.of(key.slice(0, Math.max(0, key.length() - missingBytes))), replaced);
  }
}
