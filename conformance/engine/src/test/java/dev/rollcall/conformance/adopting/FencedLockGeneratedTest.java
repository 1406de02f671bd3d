package dev.rollcall.conformance.adopting;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.ConformanceTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Checks the lock with one generated test per action, and with one per trace. */
class FencedLockGeneratedTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/FencedLock.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/FencedLock.cfg");

  @TestFactory
  Stream<DynamicTest> actions() {
    return ConformanceTests.perAction(Conformance.of(SPEC, CFG, FencedLockSpec.class, FencedLock::new));
  }

  @TestFactory
  Stream<DynamicTest> traces() {
    return ConformanceTests.perTrace(Conformance.of(SPEC, CFG, FencedLockSpec.class, FencedLock::new));
  }
}
