package dev.rollcall.runtime.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.protocol.ClockReading;
import dev.rollcall.store.fdb.ChildJvm;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fills the heap of a child process in a state change that the optimizing compiler has compiled. */
@Tag("slow")
class OwnerOnFullHeapTest {
  /** The caller stays interpreted, so that the JVM cannot drop its handler. */
  private static final String OPTIONS = "-Xmx8m -XX:+UseSerialGC -Xbatch -XX:TieredStopAtLevel=4"
      + " -XX:CompileCommand=exclude,*Main::main";

  static final class Main {
    private static final int CALLS_UNTIL_COMPILED = 200_000;
    private static final int LENGTH = 2;
    private static Object[] retained;

    private Main() {}

    /** The compiler optimizes some objects of this call away, so the JVM has to allocate them on a full heap. */
    private static void retain(Owner owner, int length) {
      owner.change(() -> {
        Object[] next = new Object[length];
        next[0] = retained;
        retained = next;
      });
    }

    public static void main(String[] args) {
      Owner owner = new Owner(() -> new ClockReading(System.nanoTime(), 0), () -> {}, null, _ -> {});
      for (int i = 0; i < CALLS_UNTIL_COMPILED; i++) {
        retain(owner, LENGTH);
        retained = null;
      }
      try {
        while (true) {
          retain(owner, LENGTH);
        }
      } catch (OutOfMemoryError _) {
        retained = null;
      }
      // This throws if the thread still holds the lock.
      System.out.println(owner.read(() -> "free"));
    }
  }

  @Test
  void a_change_that_runs_out_of_memory_releases_the_lock() throws Exception {
    try (ChildJvm child = ChildJvm.start(Main.class, Map.of("_JAVA_OPTIONS", OPTIONS))) {
      assertThat(child.finish()).endsWith("free");
    }
  }
}
