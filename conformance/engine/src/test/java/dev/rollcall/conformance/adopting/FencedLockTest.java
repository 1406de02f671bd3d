package dev.rollcall.conformance.adopting;

import dev.rollcall.conformance.Conformance;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The lock takes every transition of its specification, and refuses everything else. */
class FencedLockTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/FencedLock.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/FencedLock.cfg");

  @Test
  void the_lock_conforms_to_its_specification() {
    Conformance.check(SPEC, CFG, FencedLockSpec.class, FencedLock::new);
  }
}
