package dev.rollcall.store;

import java.util.Random;
import java.util.function.Function;

/** One transaction operation that can be applied to both a store and the reference model. */
public record StoreOperation(String name, boolean writes, Function<Transaction, Object> call) {

  /** Applies the operation, and returns the result of a read or null for a write. */
  public Object applyTo(Transaction transaction) {
    return call.apply(transaction);
  }

  /** The number of distinct keys, kept small so that transactions conflict often. */
  public static final int KEYS = 6;

  public static Bytes key(int index) {
    return Bytes.of((byte) ('k' + index));
  }

  private static StoreOperation write(String name, Function<Transaction, Runnable> call) {
    return new StoreOperation(name, true, t -> {
      call.apply(t).run();
      return null;
    });
  }

  public static StoreOperation randomRead(Random random) {
    Bytes key = key(random.nextInt(KEYS));
    KeyRange range = randomRange(random);
    int limit = random.nextInt(4);
    boolean reverse = random.nextBoolean();
    return random.nextInt(3) > 0
        ? new StoreOperation("get " + key, false, t -> t.get(key))
        : new StoreOperation("getRange " + range + " " + limit + " " + reverse, false,
            t -> t.getRange(range, limit, reverse));
  }

  /** Returns a random clear, range clear, atomic add, or set of {@code value}. */
  public static StoreOperation randomWrite(Random random, String value) {
    Bytes key = key(random.nextInt(KEYS));
    KeyRange range = randomRange(random);
    int delta = random.nextInt(1000) - 300;
    return switch (random.nextInt(6)) {
      case 0 -> write("clear " + key, t -> () -> t.clear(key));
      case 1 -> write("clearRange " + range, t -> () -> t.clearRange(range));
      case 2 -> write("add " + key + " " + delta, t -> () -> t.add(key, delta));
      default -> write("set " + key + " " + value, t -> () -> t.set(key, Bytes.utf8(value)));
    };
  }

  private static KeyRange randomRange(Random random) {
    int begin = random.nextInt(KEYS + 1);
    return new KeyRange(key(begin), key(begin + random.nextInt(KEYS + 1 - begin)));
  }

  @Override
  public String toString() {
    return name;
  }
}
