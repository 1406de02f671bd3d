package dev.rollcall.conformance.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.lang.ref.WeakReference;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks how snapshots compare instances of JDK classes. */
class JdkClassesTest {
  private final ObjectInspector inspector = new ObjectInspector(Set.of(), Set.of(), null);

  private Object snapshot(Object object) {
    return inspector.snapshot("it", new Object[] {object});
  }

  private static <T> Arguments changing(Supplier<T> made, Consumer<T> change) {
    return arguments(made.get().getClass().getSimpleName(), made, (Supplier<?>) () -> {
      T changed = made.get();
      change.accept(changed);
      return changed;
    });
  }

  private static Arguments constant(Supplier<?> made, Object other) {
    return arguments(made.get().getClass().getSimpleName(), made, (Supplier<?>) () -> other);
  }

  @SuppressWarnings("JavaUtilDate") // Date is one of the supported classes.
  static Stream<Arguments> known() {
    return Stream.of(
        changing(BitSet::new, bits -> bits.set(70)),
        changing(() -> new StringBuilder("a"), text -> text.append("b")),
        changing(() -> new StringBuffer("a"), text -> text.append("b")),
        changing(() -> new Date(0), date -> date.setTime(1)),
        changing(() -> new Random(1), Random::nextInt),
        changing(() -> new Random(1), Random::nextGaussian),
        changing(() -> new AtomicInteger(1), AtomicInteger::incrementAndGet),
        changing(() -> new AtomicIntegerArray(2), array -> array.set(1, 1)),
        changing(() -> new AtomicReference<>(new BitSet()), reference -> reference.get().set(1)),
        changing(() -> new AtomicReferenceArray<>(new BitSet[] {new BitSet()}), array -> array.get(0).set(1)),
        changing(LongAdder::new, LongAdder::increment),
        changing(ReentrantLock::new, Lock::lock),
        changing(ReentrantReadWriteLock::new, lock -> lock.readLock().lock()),
        changing(ReentrantReadWriteLock::new, lock -> lock.writeLock().lock()),
        changing(() -> new ReentrantReadWriteLock().readLock(), Lock::lock),
        changing(() -> new ReentrantReadWriteLock().writeLock(), Lock::lock),
        changing(() -> new Semaphore(2), Semaphore::acquireUninterruptibly),
        changing(() -> new CountDownLatch(2), CountDownLatch::countDown),
        changing(CompletableFuture<BitSet>::new, future -> future.complete(new BitSet())),
        changing(CompletableFuture<BitSet>::new, future -> future.thenRun(() -> {})),
        changing(() -> CompletableFuture.completedFuture(new BitSet()), future -> future.join().set(1)),
        changing(ArrayDeque<Integer>::new, queue -> queue.add(1)),
        changing(LinkedBlockingQueue<Integer>::new, queue -> queue.add(1)),
        changing(ConcurrentHashMap<Integer, Integer>::new, map -> map.put(1, 1)),
        changing(ConcurrentSkipListMap<Integer, Integer>::new, map -> map.put(1, 1)),
        changing(() -> new EnumMap<>(Map.of(Thread.State.NEW, 1)), map -> map.put(Thread.State.NEW, 2)),
        changing(() -> EnumSet.of(Thread.State.NEW), Set::clear),
        changing(IdentityHashMap<Integer, Integer>::new, map -> map.put(1, 1)),
        changing(() -> new long[] {1}, array -> array[0]++),
        constant(() -> CompletableFuture.failedFuture(new IllegalStateException("a")),
            CompletableFuture.failedFuture(new IllegalStateException("b"))),
        constant(() -> new IllegalStateException("a"), new IllegalArgumentException("a")),
        constant(() -> new WeakReference<>("a"), new WeakReference<>("b")),
        constant(() -> new SimpleEntry<>("a", 1), new SimpleEntry<>("a", 2)),
        constant(() -> Optional.of(new BitSet()), Optional.empty()),
        constant(() -> OptionalInt.of(1000), OptionalInt.empty()),
        constant(() -> URI.create("a:b"), URI.create("a:c")),
        constant(() -> url("http://nowhere.invalid/a"), url("http://nowhere.invalid/b")),
        constant(() -> Locale.of("a"), Locale.ROOT),
        constant(() -> Pattern.compile("a"), Pattern.compile("a", Pattern.LITERAL)),
        constant(() -> new UUID(1, 2), new UUID(1, 3)),
        constant(() -> Duration.ofSeconds(1), Duration.ZERO),
        constant(() -> Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), Clock.systemUTC()),
        constant(() -> LocalDate.of(2000, 1, 1), LocalDate.EPOCH),
        constant(() -> Path.of("a"), Path.of("b")),
        constant(() -> new File("a"), new File("b")),
        constant(() -> InetSocketAddress.createUnresolved("a", 1), InetSocketAddress.createUnresolved("a", 2)),
        constant(() -> StandardCharsets.UTF_8, StandardCharsets.US_ASCII),
        constant(() -> Currency.getInstance("EUR"), Currency.getInstance("USD")),
        constant(() -> Logger.getLogger("a"), Logger.getLogger("b")),
        constant(Comparator::reverseOrder, Comparator.naturalOrder()));
  }

  private static URL url(String text) {
    try {
      return URI.create(text).toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("known")
  void snapshots_of_jdk_objects_are_equal_exactly_if_their_contents_are_equal(String name, Supplier<?> made,
      Supplier<?> other) {
    assertThat(snapshot(made.get())).isEqualTo(snapshot(made.get())).hasSameHashCodeAs(snapshot(made.get()));
    assertThat(snapshot(made.get())).isNotEqualTo(snapshot(other.get()));
  }

  @ParameterizedTest
  @MethodSource("known")
  void taking_a_snapshot_does_not_change_the_object(String name, Supplier<?> made, Supplier<?> other) {
    Object object = other.get();
    assertThat(snapshot(object)).isEqualTo(snapshot(object));
  }

  @Test
  void the_insertion_order_of_a_priority_queue_is_ignored() {
    assertThat(snapshot(new PriorityQueue<>(List.of(1, 2, 3))))
        .isEqualTo(snapshot(new PriorityQueue<>(List.of(1, 3, 2))));
  }

  static Stream<Arguments> closed() {
    Executor executor = new ForkJoinPool(1);
    return Stream.of(
        arguments(new Thread(), "do its work in a step instead"),
        arguments(executor, "pass in a direct executor, such as Runnable::run"),
        arguments(ThreadLocalRandom.current(), "pass in a java.util.Random with a seed"),
        arguments(new SecureRandom(), "pass in a java.util.Random with a seed"),
        arguments(new ThreadLocal<>(), "it has a different value in each thread"),
        arguments(new ByteArrayInputStream(new byte[0]), "it refers to an external resource"));
  }

  @ParameterizedTest
  @MethodSource("closed")
  void an_uninspectable_object_is_reported_with_the_reason(Object object, String remedy) {
    assertThatThrownBy(() -> snapshot(object)).isInstanceOf(BadAdapterException.class)
        .hasMessageContainingAll("it[0] is a " + object.getClass().getName() + ": ", remedy);
  }
}
