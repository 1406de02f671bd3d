package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Hashes states to 128 bits, so that states that are equal under the model's symmetry have the same hash. A state's
 * hash is the sum of its variables' hashes, minimized over all permutations. The hashes of values are cached, because a
 * model has few distinct values and each occurs millions of times. Not thread-safe.
 */
public final class CanonicalHash {
  private static final long HIGH = 0x9E3779B97F4A7C15L;
  private static final long LOW = 0xC2B2AE3D27D4EB4FL;
  private static final int MAX_OBJECTS = 20_000;

  private final List<Map<Value, Value>> permutations = new ArrayList<>();
  private final Map<String, Hash> names = new HashMap<>();
  private final Map<Step, long[]> steps = new HashMap<>();
  private VariableMap.Names variables;
  private VariableHashes[] byVariable;

  // The results of the latest call to state().
  private long[][] hashes;
  private long high;
  private long low;
  private long plain;
  private int permutation;

  /** A 128-bit hash. Addition omits the carry between the halves, which is cheaper and hashes just as well. */
  private record Hash(long high, long low) {
    Hash plus(Hash other) {
      return new Hash(high + other.high, low + other.low);
    }

    /** Combines two hashes so that their order matters, unlike {@link #plus}. */
    Hash then(Hash next) {
      return new Hash(mix(high * HIGH + next.high), mix(low * LOW + next.low));
    }
  }

  private record Step(String action, Map<String, Value> params) {}

  /** Creates a hasher from the model's symmetry permutations. The list omits the identity permutation. */
  public CanonicalHash(List<Map<Value, Value>> symmetry) {
    permutations.add(Map.of());
    permutations.addAll(symmetry);
  }

  /** Hashes a state. {@link #high}, {@link #low} and {@link #permutation} return the result until the next call. */
  public void state(VariableMap state) {
    if (state.names() != variables) {
      variables = state.names();
      byVariable = variables.list().stream().map(VariableHashes::new).toArray(VariableHashes[]::new);
      hashes = new long[byVariable.length][];
    }
    for (int i = 0; i < hashes.length; i++) {
      hashes[i] = byVariable[i].of(state.value(i));
    }
    permutation = -1;
    for (int p = 0; p < permutations.size(); p++) {
      long sumHigh = 0;
      long sumLow = 0;
      for (long[] hash : hashes) {
        sumHigh += hash[2 * p];
        sumLow += hash[2 * p + 1];
      }
      if (permutation < 0 || sumHigh < high || sumHigh == high && sumLow < low) {
        high = sumHigh;
        low = sumLow;
        permutation = p;
      }
      plain = p == 0 ? sumHigh : plain;
    }
  }

  /** Returns the upper 64 bits of the last computed state hash. They suffice to distinguish a few million states. */
  public long high() {
    return high;
  }

  public long low() {
    return low;
  }

  /** Returns a 64-bit hash of the last hashed state, without symmetry reduction. */
  public long plain() {
    return plain;
  }

  /** Returns the index of the symmetry permutation that minimized the last state's hash. */
  public int permutation() {
    return permutation;
  }

  /**
   * Returns a step's 128-bit hash under each symmetry permutation, as pairs of high and low words. The caller must not
   * modify the array.
   */
  public long[] step(String action, Map<String, Value> params) {
    return steps.computeIfAbsent(new Step(action, Map.copyOf(params)), step -> underEach(
        permuted -> name(action).then(fields(params, permuted))));
  }

  /**
   * Hashes a transition from its source, step and target. {@code under} is the index of the symmetry permutation that
   * gives the source state its smallest hash.
   */
  public GraphDigest transition(long fromHigh, long fromLow, long[] step, int under, long toHigh, long toLow) {
    return new GraphDigest(mix(mix(fromHigh * HIGH + step[2 * under]) * HIGH + toHigh),
        mix(mix(fromLow * LOW + step[2 * under + 1]) * LOW + toLow));
  }

  /** Caches the hashes of one variable's values under each permutation. */
  private final class VariableHashes {
    private final Hash name;
    private final Map<Value, long[]> byValue = new HashMap<>();
    /** A faster cache, keyed by object identity, because most value objects have been hashed before. */
    private final IdentityHashMap<Value, long[]> byObject = new IdentityHashMap<>();

    VariableHashes(String variable) {
      this.name = name(variable);
    }

    long[] of(Value value) {
      long[] known = byObject.get(value);
      if (known == null) {
        known = byValue.computeIfAbsent(value,
            key -> underEach(permuted -> name.then(hash(key, permuted))));
        if (byObject.size() >= MAX_OBJECTS) {
          byObject.clear();
        }
        byObject.put(value, known);
      }
      return known;
    }
  }

  /** Evaluates a hash function under each permutation, and returns the results as (high, low) pairs. */
  private long[] underEach(Function<Map<Value, Value>, Hash> hashed) {
    long[] hashes = new long[2 * permutations.size()];
    for (int p = 0; p < permutations.size(); p++) {
      Hash hash = hashed.apply(permutations.get(p));
      hashes[2 * p] = hash.high;
      hashes[2 * p + 1] = hash.low;
    }
    return hashes;
  }

  /** Hashes a value. Equal values have equal hashes, whether represented as function, record or sequence. */
  private Hash hash(Value value, Map<Value, Value> permuted) {
    return switch (value) {
      case Value.Set set ->
          set.elements().stream().map(element -> name("{}").then(hash(element, permuted)))
              .reduce(name("{}"), Hash::plus);
      case Value.Fun function ->
          function.entries().entrySet().stream()
              .map(entry -> hash(entry.getKey(), permuted).then(hash(entry.getValue(), permuted)))
              .reduce(name("->"), Hash::plus);
      case Value.Rec record -> fields(record.fields(), permuted);
      case Value.Seq sequence -> {
        Hash sum = name("->");
        for (int i = 0; i < sequence.elements().size(); i++) {
          sum = sum.plus(number(BigInteger.valueOf(i + 1)).then(hash(sequence.elements().get(i), permuted)));
        }
        yield sum;
      }
      case Value.Int number -> number(number.value());
      case Value.Bool bool -> name(bool.value() ? "TRUE" : "FALSE").then(name("BOOLEAN"));
      default -> name(permuted.getOrDefault(value, value).toString());
    };
  }

  private Hash fields(Map<String, Value> fields, Map<Value, Value> permuted) {
    return fields.entrySet().stream()
        .map(field -> hash(Value.of(field.getKey()), permuted).then(hash(field.getValue(), permuted)))
        .reduce(name("->"), Hash::plus);
  }

  private Hash number(BigInteger number) {
    return name(number.toString()).then(name("Int"));
  }

  private Hash name(String text) {
    return names.computeIfAbsent(text, CanonicalHash::sha);
  }

  private static Hash sha(String text) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(encode(text)));
      return new Hash(bytes.getLong(), bytes.getLong());
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }

  private static byte[] encode(String text) {
    if (StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    // UTF-8 would turn every unpaired surrogate into "?". It never contains 0xff, so the two forms cannot collide.
    ByteBuffer bytes = ByteBuffer.allocate(1 + Character.BYTES * text.length()).put((byte) 0xff);
    bytes.asCharBuffer().put(text);
    return bytes.array();
  }

  /** The finalizer of SplitMix64. */
  public static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
    return mixed ^ mixed >>> 31;
  }
}
