package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.trace.Value;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Member;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/** Reads the state of JDK objects through their public methods, because reflection cannot access their fields. */
final class JdkClasses {
  /** Immutable value types, which can be compared with {@code equals}. */
  private static final List<Class<?>> VALUES = List.of(String.class, Boolean.class, Character.class, Byte.class,
      Short.class, Integer.class, Long.class, Float.class, Double.class, BigInteger.class, BigDecimal.class, Enum.class,
      UUID.class, Class.class, Member.class, URI.class, Locale.class, Charset.class, Currency.class, File.class,
      Path.class, InetAddress.class, SocketAddress.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class,
      Value.class);
  /** Loggers hold no state that a step depends on. They are matched by name, as they may not be on the class path. */
  private static final Set<String> LOGGERS = Set.of("java.util.logging.Logger", "java.lang.System$Logger",
      "org.slf4j.Logger", "org.apache.logging.log4j.Logger", "org.apache.commons.logging.Log");
  private static final Pattern IMMUTABLE_COLLECTION = Pattern.compile(
      "java\\.util\\.(ImmutableCollections\\$|Collections\\$(Empty|Singleton|Copies)).*");
  /** Functions that extract the state of mutable JDK classes. */
  private static final Map<Class<?>, Function<Object, Object>> MUTABLE = new LinkedHashMap<>();
  /**
   * State extractors for effectively constant JDK classes. Their instances are immutable, or change only temporarily
   * within a step.
   */
  private static final Map<Class<?>, Function<Object, Object>> CONSTANT = new LinkedHashMap<>();

  /** The classes that cannot be inspected, each with the reason and a suggested fix. */
  private static final Map<Class<?>, String> OBSTACLES = new LinkedHashMap<>();

  static {
    for (Class<?> shown : List.of(AtomicBoolean.class, AtomicInteger.class, AtomicLong.class, AtomicIntegerArray.class,
        AtomicLongArray.class, LongAdder.class, DoubleAdder.class, BitSet.class, StringBuilder.class,
        StringBuffer.class)) {
      MUTABLE.put(shown, Object::toString);
    }
    put(MUTABLE, AtomicReference.class, reference -> new Object[] {reference.get()});
    put(MUTABLE, AtomicReferenceArray.class, array -> elements(array.length(), array::get));
    put(MUTABLE, Date.class, JdkClasses::time);
    put(MUTABLE, Random.class, JdkClasses::seed);
    put(MUTABLE, Semaphore.class, semaphore -> "permits " + semaphore.availablePermits());
    put(MUTABLE, CountDownLatch.class, latch -> "count " + latch.getCount());
    put(MUTABLE, CompletableFuture.class, JdkClasses::outcome);

    put(CONSTANT, Optional.class, optional -> optional.stream().toArray());
    put(CONSTANT, Map.Entry.class, entry -> new Object[] {entry.getKey(), entry.getValue()});
    put(CONSTANT, Reference.class, reference -> new Object[] {reference.get()});
    put(CONSTANT, Throwable.class, thrown -> new Object[] {thrown.getClass(), thrown.getMessage(), thrown.getCause()});
    // URL.equals performs a DNS lookup.
    put(CONSTANT, URL.class, URL::toExternalForm);
    put(CONSTANT, Pattern.class, pattern -> pattern.flags() + " " + pattern);
    put(CONSTANT, ReentrantLock.class, lock -> lock.isLocked() ? "held" : "free");
    put(CONSTANT, ReentrantReadWriteLock.class,
        lock -> lock.isWriteLocked() ? "held" : lock.getReadLockCount() + " readers");
    put(CONSTANT, ReentrantReadWriteLock.WriteLock.class, lock -> isFree(lock, "[Unlocked]"));
    put(CONSTANT, ReentrantReadWriteLock.ReadLock.class, lock -> isFree(lock, "[Read locks = 0]"));
    put(CONSTANT, Condition.class, condition -> "condition");

    OBSTACLES.put(Thread.class, "it runs concurrently; do its work in a step instead");
    OBSTACLES.put(Executor.class,
        "it runs tasks concurrently; pass in a direct executor, such as Runnable::run");
    OBSTACLES.put(Timer.class, "it runs tasks concurrently; run them in a step instead");
    OBSTACLES.put(Random.class, "it is not reproducible; pass in a java.util.Random with a seed");
    OBSTACLES.put(ThreadLocal.class, "it has a different value in each thread, and steps run on several");
    OBSTACLES.put(AutoCloseable.class, "it refers to an external resource, which cannot be restored");
  }

  private JdkClasses() {}

  private static <T> void put(Map<Class<?>, Function<Object, Object>> known, Class<T> type, Function<T, Object> read) {
    known.put(type, object -> read.apply(type.cast(object)));
  }

  /** Returns whether instances of a class are compared with {@code equals} instead of being inspected. */
  static boolean isValue(Class<?> type) {
    return VALUES.stream().anyMatch(value -> value.isAssignableFrom(type)) || type.getName().startsWith("java.time.")
        || AdapterMembers.hierarchy(type).stream().anyMatch(each -> LOGGERS.contains(each.getName()))
        || AdapterMembers.isJdkClass(type) && (type.isHidden() ? type.getDeclaredFields().length == 0
            : Comparator.class.isAssignableFrom(type));
  }

  /**
   * Returns a function that extracts the state of an array or JDK object, or null if the class is unsupported.
   * Extracted arrays, collections and maps are inspected recursively.
   */
  static Function<Object, Object> contents(Class<?> jdkClass) {
    if (Collection.class.isAssignableFrom(jdkClass) || Map.class.isAssignableFrom(jdkClass)) {
      return Function.identity();
    } else if (jdkClass.isArray()) {
      return array -> elements(Array.getLength(array), i -> Array.get(array, i));
    } else if (Random.class.isAssignableFrom(jdkClass) && jdkClass != Random.class) {
      return null;
    }
    return find(MUTABLE, jdkClass).or(() -> find(CONSTANT, jdkClass)).orElse(null);
  }

  /** Returns whether the contents of a JDK class are mutable, immutable or an unmodifiable view. */
  static ObjectInspector.Mutability mutability(Class<?> jdkClass) {
    if (jdkClass.getName().startsWith("java.util.Collections$Unmodifiable")) {
      return ObjectInspector.Mutability.UNMODIFIABLE;
    }
    return find(CONSTANT, jdkClass).isPresent() || IMMUTABLE_COLLECTION.matcher(jdkClass.getName()).matches()
        ? ObjectInspector.Mutability.IMMUTABLE : ObjectInspector.Mutability.MUTABLE;
  }

  private static <T> Optional<T> find(Map<Class<?>, T> known, Class<?> type) {
    return known.entrySet().stream().filter(entry -> entry.getKey().isAssignableFrom(type)).map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns why a class cannot be inspected, or an empty string if no specific reason is known. */
  static String obstacle(Class<?> type) {
    return find(OBSTACLES, type).orElse("");
  }

  private static Object[] elements(int length, IntFunction<Object> element) {
    Object[] elements = new Object[length];
    Arrays.setAll(elements, element);
    return elements;
  }

  /**
   * Combines a date's string form, which omits milliseconds, with its epoch time, which omits the nanoseconds of an SQL
   * timestamp.
   */
  @SuppressWarnings("JavaUtilDate") // The class under test may use Date.
  private static String time(Date date) {
    return date.getTime() + " " + date;
  }

  /** Reads the seed of a Random from its serialized form, which ends with the cached Gaussian and the seed. */
  private static Object seed(Random random) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(random);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot serialize a Random", e);
    }
    ByteBuffer end = ByteBuffer.wrap(bytes.toByteArray(), bytes.size() - 18, 17);
    String gaussian = end.get() == 0 ? "" : ", next Gaussian " + end.getDouble(end.position());
    return "seed " + end.getLong(end.position() + Double.BYTES) + gaussian;
  }

  private static Object outcome(CompletableFuture<?> future) {
    return future.isDone() ? future.handle((value, failure) -> new Object[] {value, failure}).join()
        : "pending, with " + future.getNumberOfDependents() + " dependents";
  }

  /** Reads a lock's state from its documented {@code toString}, ignoring the name of the owning thread. */
  private static String isFree(Lock lock, String free) {
    return lock.toString().endsWith(free) ? "free" : "held";
  }
}
