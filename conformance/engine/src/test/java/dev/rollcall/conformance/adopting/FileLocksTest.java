package dev.rollcall.conformance.adopting;

import dev.rollcall.conformance.Conformance;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A file channel takes every transition of its specification, and refuses everything else. */
class FileLocksTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/FileLocks.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/FileLocks.cfg");

  @Test
  void the_lock_conforms_to_its_specification() {
    Conformance.check(SPEC, CFG, FileLocks.class, FileLocks::new);
  }
}
