package example;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.explore.Exploration;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies a semaphore against its specification, and shows that a faulty one is rejected. */
public final class OwnClass {
  private static final Logger LOG = LoggerFactory.getLogger(OwnClass.class);

  /** The class under verification. */
  static class Semaphore {
    private final int permits;
    private final Set<String> holders = new TreeSet<>();

    Semaphore(int permits) {
      this.permits = permits;
    }

    boolean acquire(String client) {
      return holders.size() < permits && holders.add(client);
    }

    boolean release(String client) {
      return holders.remove(client);
    }

    Set<String> holders() {
      return holders;
    }

    Semaphore copy() {
      Semaphore copy = new Semaphore(permits);
      copy.holders.addAll(holders);
      return copy;
    }
  }

  /** Maps the semaphore's methods to the actions and variables of the specification. */
  @SpecState(copy = "copy")
  interface SemaphoreSpec {
    @SpecAction
    boolean acquire(@In("Clients") String c);

    @SpecAction
    boolean release(@In("Clients") String c);

    @SpecVariable
    Set<String> holders();
  }

  private static Exploration verify(int permits) {
    return Conformance.check(
        Path.of("spec", "Semaphore.tla"), Path.of("spec", "Semaphore.cfg"), SemaphoreSpec.class,
        () -> new Semaphore(permits));
  }

  /** Exits with 1 if the correct semaphore fails verification, or if a faulty one with an extra permit passes it. */
  void main() {
    LOG.info("two permits: {} steps", verify(2).performed());
    try {
      verify(3);
      System.exit(1);
    } catch (AssertionError e) {
      LOG.info("three permits: {}", e.getMessage());
    }
    System.exit(0);
  }
}
